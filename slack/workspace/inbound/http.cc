#include "slack/workspace/inbound/http.h"

#include "crdt/base/check.h"
#include "slack/base/json/json_writer.h"
#include "slack/base/text/form.h"
#include "slack/base/text/media_type.h"
#include "slack/workspace/inbound/events.h"
#include "slack/workspace/inbound/interaction.h"
#include "slack/workspace/inbound/slash_command.h"

namespace slack {
namespace {

constexpr std::string_view kFormType = "application/x-www-form-urlencoded";
constexpr std::string_view kJsonType = "application/json";

bool is_ssl_check(const HttpRequest& http) {
  if (!is_media_type(http.content_type, kFormType)) return false;
  const auto form = Form::parse(http.body);
  return form && form->at("ssl_check") == "1";
}

Request parse_body(const HttpRequest& http, crdt::WallTime signed_at) {
  if (is_media_type(http.content_type, kJsonType)) return parse_event(http.body, signed_at);
  if (!is_media_type(http.content_type, kFormType)) {
    return Rejection{400, "the body is neither a form nor JSON"};
  }
  const auto form = Form::parse(http.body);
  if (!form) return Rejection{400, form.error().message};
  if (form->at("ssl_check") == "1") return SslCheck{};
  if (!form->at("command").starts_with('/') && !form->at("payload").empty()) {
    return parse_interaction(form->at("payload"), signed_at);
  }
  // A replay of the same bytes has the same signature.
  return parse_slash_command([&](std::string_view name) { return form->at(name); }, signed_at,
                             http.signature.value);
}

}  // namespace

bool is_slack_path(std::string_view target) {
  const std::string_view path = target.substr(0, target.find('?'));
  return path == kCommandsPath || path == kEventsPath || path == kInteractionsPath;
}

Request read_http_request(const HttpRequest& http, Verifier& verifier, crdt::WallTime now) {
  if (!is_slack_path(http.target)) return Rejection{404, "no such path"};
  if (http.method != "POST") return Rejection{405, "this path accepts POST only"};
  const Verdict verdict = verifier.check(http.timestamp, http.signature, http.body, now);
  if (verdict != Verdict::kGenuine) {
    if (is_ssl_check(http)) return SslCheck{};
    return Rejection{401, std::string(describe(verdict)), verdict};
  }
  const auto timestamp = parse_timestamp(http.timestamp.value);
  CHECK(timestamp.has_value());  // The verifier accepted it.
  return parse_body(http, crdt::WallTime(*timestamp));
}

std::string challenge_reply(const UrlVerification& verification) {
  std::string out;
  JsonWriter(out).begin_object().field("challenge", verification.challenge).end_object();
  return out;
}

}  // namespace slack
