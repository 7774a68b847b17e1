// Makes the calls of ../programs.ts with Resend's SDK for .NET.
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Options;
using Resend;
using Resend.Webhooks;

var setting = (string name) => Environment.GetEnvironmentVariable(name);
var options = new ResendClientOptions { ApiUrl = setting("RESEND_BASE_URL"), ApiToken = setting("RESEND_API_KEY") };
if (new Uri(options.ApiUrl).Host != "127.0.0.1") throw new Exception("not a local address");
var resend = ResendClient.Create(options);
var validator = new WebhookValidator(Options.Create(new WebhookValidatorOptions { Secret = setting("WEBHOOK_SECRET") }));

using var input = new StreamReader(Console.OpenStandardInput());
while (input.ReadLine() is { } line)
{
    try
    {
        Console.WriteLine(JsonSerializer.Serialize(new { data = await Answer(JsonNode.Parse(line)) }));
    }
    catch (Exception error)
    {
        var kind = error is ResendException refusal ? $"{refusal.StatusCode} {refusal.ErrorType}" : error.GetType().Name;
        Console.WriteLine(JsonSerializer.Serialize(new { error = $"{kind}: {error.Message} {error.InnerException?.Message}" }));
    }
}

async Task<object> Answer(JsonNode call) => (string)call["call"] switch
{
    "send" when call["key"] is { } key => (await resend.EmailSendAsync((string)key, call["mail"].Deserialize<EmailMessage>())).Content,
    "send" => (await resend.EmailSendAsync(call["mail"].Deserialize<EmailMessage>())).Content,
    "batch" => (await resend.EmailBatchAsync(call["mails"].Deserialize<EmailMessage[]>())).Content,
    "list" => (await resend.EmailListAsync(new PaginatedQuery { Limit = (int)call["limit"] })).Content.Data.Select(mail => mail.Id),
    "update" => (await resend.EmailRescheduleAsync((Guid)call["id"], (string)call["scheduled_at"])).Success,
    "cancel" => (await resend.EmailCancelAsync((Guid)call["id"])).Success,
    "event" => Event(call),
    _ => (await resend.EmailRetrieveAsync((Guid)call["id"])).Content,
};

WebhookEvent Event(JsonNode call)
{
    var request = new DefaultHttpContext().Request;
    foreach (var (name, value) in call["headers"].AsObject()) request.Headers[name] = (string)value;
    var result = validator.Validate(request, (string)call["body"]);
    return result.IsValid ? result.Event : throw result.Exception;
}
