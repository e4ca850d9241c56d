#include "slack/workspace/outbound/web_api.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <nlohmann/json.hpp>

#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/json_writer.h"
#include "slack/base/text/ascii.h"

namespace slack {
namespace {

constexpr std::string_view kEffectType = "muster_effect";  // Of our metadata.
constexpr std::size_t kPageMessages = 200;  // What Slack recommends; it may send fewer.

void write_text(JsonWriter& json, const MessageText& text) {
  json.field("text", text.fallback);
  json.key("blocks").raw(text.blocks);
}

std::string about_message(std::string_view name_of_ts, std::string_view channel,
                          std::string_view ts) {
  std::string out;
  JsonWriter(out).begin_object().field("channel", channel).field(name_of_ts, ts).end_object();
  return out;
}

// "1503435956.000247"
std::string ts_of(crdt::WallTime time) {
  const auto micros = std::max<std::int64_t>(time.time_since_epoch().count(), 0);
  constexpr std::int64_t kMicros = 1'000'000;
  return std::to_string(micros / kMicros) + '.' +
         std::to_string(kMicros + micros % kMicros).substr(1);
}

std::string detail_of_error(const nlohmann::json& answer) {
  constexpr std::size_t kDetailBytesMax = 500;
  std::string detail;
  const auto add = [&](const std::string& text) {
    if (!text.empty()) detail.append(detail.empty() ? "" : "; ").append(text);
  };
  for (const nlohmann::json& one : child(child(answer, "response_metadata"), "messages")) {
    if (one.is_string()) add(one.get<std::string>());
  }
  for (const nlohmann::json& one : child(answer, "errors")) {
    add(one.is_string()
            ? one.get<std::string>()
            : std::string(trim(string_at(one, "pointer") + ' ' + string_at(one, "message"))));
  }
  return detail.substr(0, kDetailBytesMax);
}

}  // namespace

nlohmann::json ApiOutcome::json() const { return parse_json(body).value_or(nullptr); }

ApiVerdict classify_error(std::string_view error) {
  using enum ApiVerdict;
  static const std::map<std::string_view, ApiVerdict> kVerdicts = {
      {"already_pinned", kDone},
      {"already_in_channel", kDone},
      {"already_reacted", kDone},
      {"no_reaction", kDone},
      {"no_pin", kDone},
      {"not_pinned", kDone},
      {"internal_error", kUnknown},
      {"fatal_error", kUnknown},
      {"service_unavailable", kUnknown},
      {"request_timeout", kUnknown},
      {"ratelimited", kRateLimited},
      {"rate_limited", kRateLimited},
      {"message_not_found", kNoMessage},
      {"cant_update_message", kImmutable},
      {"cant_delete_message", kImmutable},
      {"compliance_exports_prevent_deletion", kImmutable},
      {"edit_window_closed", kImmutable},
      {"not_authed", kNoAccess},
      {"invalid_auth", kNoAccess},
      {"account_inactive", kNoAccess},
      {"token_revoked", kNoAccess},
      {"token_expired", kNoAccess},
      {"missing_scope", kMissingScope},
  };
  const auto found = kVerdicts.find(error);
  return found == kVerdicts.end() ? kRefused : found->second;
}

std::string post_arguments(std::string_view channel, const MessageText& text,
                           std::string_view effect, std::string_view thread, bool is_broadcast) {
  std::string out;
  JsonWriter json(out);
  json.begin_object().field("channel", channel);
  if (!thread.empty()) json.field("thread_ts", thread);
  if (is_broadcast) json.key("reply_broadcast").boolean(true);
  write_text(json, text);
  json.key("metadata").begin_object().field("event_type", kEffectType).key("event_payload");
  json.begin_object().field("id", effect).end_object().end_object();
  // What people wrote is no reason to fetch pages.
  json.key("unfurl_links").boolean(false).key("unfurl_media").boolean(false).end_object();
  return out;
}

std::string ephemeral_arguments(std::string_view channel, std::string_view user,
                                std::string_view reply, std::string_view thread) {
  const auto said = parse_json(reply);
  const auto* blocks = said ? member(*said, "blocks") : nullptr;
  std::string out;
  JsonWriter json(out);
  json.begin_object().field("channel", channel).field("user", user);
  if (!thread.empty()) json.field("thread_ts", thread);
  write_text(json, {said ? string_at(*said, "text") : std::string(),
                    blocks == nullptr ? "[]" : blocks->dump()});
  json.end_object();
  return out;
}

std::string direct_arguments(std::string_view user, std::string_view reply) {
  const nlohmann::json said = parse_json(reply).value_or(nullptr);
  nlohmann::json blocks = nlohmann::json::array();
  for (nlohmann::json block : child(said, "blocks")) {
    if (!block.is_object() || string_at(block, "type") == "actions") continue;
    block.erase("accessory");
    blocks.push_back(std::move(block));
  }
  return json_text({{"channel", user},
                    {"text", string_at(said, "text")},
                    {"blocks", blocks},
                    {"unfurl_links", false},
                    {"unfurl_media", false}});
}

std::string response_arguments(std::string_view reply, bool replace) {
  nlohmann::json body = parse_json(reply).value_or(nlohmann::json::object());
  body["replace_original"] = replace;
  return json_text(body);
}

std::string update_arguments(std::string_view channel, std::string_view ts,
                             const MessageText& text) {
  std::string out;
  JsonWriter json(out);
  json.begin_object().field("channel", channel).field("ts", ts);
  write_text(json, text);
  json.end_object();
  return out;
}

std::string delete_arguments(std::string_view channel, std::string_view ts) {
  return about_message("ts", channel, ts);
}

std::string pin_arguments(std::string_view channel, std::string_view ts) {
  return about_message("timestamp", channel, ts);
}

std::string history_arguments(std::string_view channel, crdt::WallTime oldest,
                              std::string_view cursor, std::string_view thread) {
  std::string out;
  JsonWriter json(out);
  json.begin_object().field("channel", channel);
  if (!thread.empty()) json.field("ts", thread);
  json.field("oldest", ts_of(oldest));
  json.key("inclusive").boolean(true).key("include_all_metadata").boolean(true);
  json.key("limit").number(kPageMessages);
  if (!cursor.empty()) json.field("cursor", cursor);
  json.end_object();
  return out;
}

ApiOutcome read_answer(int status, std::string_view body) {
  constexpr int kTooMany = 429;
  if (status == kTooMany) return {ApiVerdict::kRateLimited, "ratelimited", {}};
  const auto answer = parse_json(body);
  if (status != 200 || !answer || !answer->is_object()) {
    return {ApiVerdict::kUnknown, status == 0 ? "no answer" : "HTTP " + std::to_string(status), {}};
  }
  if (true_at(*answer, "ok")) return {ApiVerdict::kDone, {}, std::string(body)};
  std::string error = string_at(*answer, "error");
  const ApiVerdict verdict = classify_error(error);
  if (verdict == ApiVerdict::kDone) return {verdict, {}, std::string(body)};
  return {.verdict = verdict,
          .error = error.empty() ? "unspecified error" : std::move(error),
          .body = std::string(body),
          .scope = string_at(*answer, "needed"),
          .detail = detail_of_error(*answer)};
}

ApiOutcome read_url_answer(int status) {
  if (status == 200) return {ApiVerdict::kDone, {}, {}};
  ApiOutcome outcome = read_answer(status, {});
  if (status >= 300 && status < 500 && outcome.verdict == ApiVerdict::kUnknown) {
    outcome.verdict = ApiVerdict::kRefused;
  }
  return outcome;
}

std::string posted_ts(std::string_view body) {
  const auto answer = parse_json(body);
  std::string ts = answer ? string_at(*answer, "ts") : std::string();
  return is_ts(ts) ? ts : std::string();
}

HistoryPage read_history(std::string_view body) {
  HistoryPage page;
  const auto answer = parse_json(body);
  if (!answer) return page;
  if (const auto* more = member(*answer, "response_metadata")) {
    page.next = string_at(*more, "next_cursor");
  }
  const auto* messages = member(*answer, "messages");
  if (messages == nullptr || !messages->is_array()) return page;
  for (const auto& message : *messages) {
    const auto* metadata = member(message, "metadata");
    if (metadata == nullptr || string_at(*metadata, "event_type") != kEffectType) continue;
    const auto* payload = member(*metadata, "event_payload");
    std::string ts = string_at(message, "ts");
    if (payload != nullptr && is_ts(ts)) {
      page.effects.push_back({string_at(*payload, "id"), std::move(ts)});
    }
  }
  return page;
}

}  // namespace slack
