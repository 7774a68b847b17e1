<?php
// Makes the calls of ../programs.ts with Resend's SDK for PHP, or sends with the framework's transport that TRANSPORT names.

use Symfony\Component\HttpClient\{DecoratorTrait, HttpClient};
use Symfony\Component\Mailer\Header\{MetadataHeader, TagHeader};
use Symfony\Component\Mailer\Transport;
use Symfony\Component\Mime\{Address, Email, Part\DataPart};
use Symfony\Contracts\HttpClient\{HttpClientInterface, ResponseInterface};

ini_set('display_errors', 'stderr');
require 'vendor/autoload.php';

/** Symfony's transport always asks for https, which a local stack does not have. */
class WithoutTls implements HttpClientInterface
{
    use DecoratorTrait;

    public function request(string $method, string $url, array $options = []): ResponseInterface
    {
        return $this->client->request($method, preg_replace('/^https:/', 'http:', $url), $options);
    }
}

function message(array $mail): Email
{
    $address = fn ($text) => preg_match('/^(.*) <(.*)>$/', $text, $parts) ? new Address($parts[2], $parts[1]) : new Address($text);
    $email = (new Email())->subject($mail['subject'])->text($mail['text'])->html($mail['html'] ?? null);
    foreach (['from' => 'from', 'to' => 'to', 'cc' => 'cc', 'bcc' => 'bcc', 'reply_to' => 'replyTo'] as $field => $method) {
        if (isset($mail[$field])) $email->$method(...array_map($address, (array) $mail[$field]));
    }
    foreach ($mail['headers'] ?? [] as $name => $value) $email->getHeaders()->addHeader($name, $value);
    foreach ($mail['tags'] ?? [] as $tag) $email->getHeaders()->add(new MetadataHeader($tag['name'], $tag['value']));
    foreach ($mail['labels'] ?? [] as $label) $email->getHeaders()->add(new TagHeader($label));
    foreach ($mail['attachments'] ?? [] as $file) {
        $part = new DataPart(base64_decode($file['content']), $file['filename'], $file['content_type']);
        $email->addPart(isset($file['content_id']) ? $part->asInline()->setContentId($file['content_id']) : $part);
    }
    return $email;
}

[$url, $key] = [getenv('RESEND_BASE_URL'), getenv('RESEND_API_KEY')];
str_starts_with($url, 'http://127.0.0.1:') || throw new Exception('not a local address');
$resend = Resend::client($key);
$transport = match (getenv('TRANSPORT')) {
    'symfony' => Transport::fromDsn(str_replace('http://', 'resend+api://'.urlencode($key).'@', $url), null, new WithoutTls(HttpClient::create())),
    'laravel' => new Illuminate\Mail\Transport\ResendTransport($resend),
    'resend-laravel' => new Resend\Laravel\Transport\ResendTransportFactory($resend),
    false => null,
};
$idOf = fn ($sent) => $sent->getOriginalMessage()->getHeaders()->getHeaderBody('X-Resend-Email-ID') ?? $sent->getMessageId();
$ids = fn ($list) => array_map(fn ($mail) => $mail->id, $list->data);

while ($call = json_decode(fgets(STDIN), true)) {
    try {
        try {
            $answer = ['data' => $transport ? $idOf($transport->send(message($call['mail']))) : match ($call['call']) {
                'send' => $resend->emails->send($call['mail'], array_filter(['idempotency_key' => $call['key'] ?? null]))->id,
                'batch' => $ids($resend->batch->send($call['mails'])),
                'get' => $resend->emails->get($call['id']),
                'list' => $ids($resend->emails->list(['limit' => $call['limit']])),
                'update' => $resend->emails->update($call['id'], ['scheduled_at' => $call['scheduled_at']]),
                'cancel' => $resend->emails->cancel($call['id']),
            }];
        } catch (Resend\Exceptions\ErrorException $error) {
            $answer = ['error' => "{$error->getErrorCode()} {$error->getErrorType()}: {$error->getMessage()}"];
        }
    } catch (Throwable $error) {
        // Also from getErrorCode(), if the code is no number.
        $answer = ['error' => $error::class.": {$error->getMessage()}"];
    }
    echo json_encode($answer), "\n";
}
