#include "node/demo/interpreter/phone_network.h"

#include <re2/re2.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/contacts/notification.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace node::cli {
namespace {

using slack::fake::ProviderRequest;

constexpr std::size_t kPhoneMessagesMax = 100'000;

// The settings of the fakes that take HTTP. Each `url` is below the phones' server.
const nlohmann::json& http_provider_forms() {
  static const nlohmann::json kForms = nlohmann::json::parse(R"({
    "ntfy": {"url": "/ntfy.test"},
    "pushover": {"url": "/pushover.test", "token": "pushover-token"},
    "twilio": {"url": "/twilio.test", "account_sid": "AC1", "auth_token": "twilio-token",
               "from": "+15005550006"},
    "sms_gateway": {"url": "/gateway.test/send",
                    "body": "{\"to\": \"${to}\", \"text\": \"${text}\"}"},
    "telegram": {"url": "/telegram.test", "token": "7:bot-token"},
    "webhook": {"url": "/hook.test/page"},
    "pagerduty": {"url": "/pagerduty.test/v2/enqueue"}})");
  return kForms;
}

// Returns "" for a room.
std::string provider_called(const slack::HttpCall& call) {
  for (const auto& form : http_provider_forms().items()) {
    if (call.url.starts_with(slack::string_at(form.value(), "url"))) return form.key();
  }
  return std::string(call.mail ? slack::oncall::kEmail : "");
}

std::string recipient_of(const ProviderRequest& request) {
  if (request.channel == "webhook") return slack::string_at(request.fields.at("data"), "label");
  return request.channel == "pagerduty" ? slack::string_at(request.fields, "routing_key")
                                        : request.to;
}

// A call has no link, but a key press brings back a token that does the same.
std::string link_in(const ProviderRequest& request) {
  static const RE2 kKeyPress(R"(action="[^"]*?(\?t=[\w-]+))");
  if (std::string query;
      RE2::PartialMatch(slack::string_at(request.fields, "Twiml"), kKeyPress, &query))
    return crdt::concat(slack::oncall::kAcknowledgePath, query);
  return slack::fake::acknowledgement_link_in(request.text());
}

}  // namespace

nlohmann::json fake_provider_form(const std::string& name, const std::string& phones_url,
                                  const std::string& mail_url) {
  if (name == slack::oncall::kEmail)
    return {{"url", mail_url}, {"from", "muster@phones.test"}, {"tls", "off"}};
  nlohmann::json form = http_provider_forms().at(name);
  form["url"] = phones_url + slack::string_at(form, "url");
  return form;
}

slack::HttpResult PhoneNetwork::serve(slack::HttpCall call, crdt::WallTime now) {
  if (down_.contains(provider_called(call))) return {call.mail ? 421 : 503};
  if (call.mail && call.body.empty()) return {250};  // It only connects.
  if (!call.mail) call.url.insert(0, "https:/");
  ProviderRequest request{.call = std::move(call)};
  slack::HttpResult result = fakes_.serve(request);
  if (result.status / 100 == 2 && !request.to.empty()) deliver(request, now);
  return result;
}

void PhoneNetwork::deliver(const ProviderRequest& request, crdt::WallTime now) {
  const std::string address = recipient_of(request);
  const auto owner = owners_.find(address);
  PhoneMessage message{now, owner == owners_.end() ? address : owner->second,
                       request.channel == "gateway" ? "sms" : request.channel, request.title()};
  const slack::oncall::Provider* provider = slack::oncall::find_provider(message.contact);
  if (provider != nullptr && provider->is_room) {
    std::erase_if(message.title, [](char c) { return c == '\\' || c == '*'; });  // Markdown.
    message = {now, "room " + address, "", message.title};
  } else {
    message.link = link_in(request);
    message.rings = request.volume() == ProviderRequest::Volume::kUnknown
                        ? !message.link.empty() || message.contact == "voice"
                        : request.volume() == ProviderRequest::Volume::kRing;
  }
  messages_.push_back(std::move(message));
  if (messages_.size() > kPhoneMessagesMax) messages_.pop_front();
}

}  // namespace node::cli
