# Makes the calls of ../programs.ts with Resend's SDK for Ruby.
require "resend"

abort "not a local address" unless Resend::Request::BASE_URL.start_with?("http://127.0.0.1:")
Resend.api_key = ENV.fetch("RESEND_API_KEY")

def answer(call)
  case call[:call]
  when "send" then Resend::Emails.send(call[:mail], options: { idempotency_key: call[:key] })[:id]
  when "batch" then Resend::Batch.send(call[:mails])[:data].map { |mail| mail["id"] }
  when "get" then Resend::Emails.get(call[:id]).to_h
  when "list" then Resend::Emails.list(limit: call[:limit])[:data].map { |mail| mail["id"] }
  when "update" then Resend::Emails.update(email_id: call[:id], scheduled_at: call[:scheduled_at])[:id]
  when "cancel" then Resend::Emails.cancel(call[:id])[:id]
  end
end

$stdout.sync = true
$stdin.set_encoding("UTF-8").each_line do |line|
  puts({ data: answer(JSON.parse(line, symbolize_names: true)) }.to_json)
rescue Resend::Error => e
  puts({ error: "#{e.class}: #{e.message}" }.to_json)
end
