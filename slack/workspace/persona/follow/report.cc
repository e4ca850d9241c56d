#include "slack/workspace/persona/follow/report.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/persona/follow/source.h"

namespace slack::persona {
namespace {

constexpr std::string_view kReportPath = "report";
// With these two, a report fits in one leaf.
constexpr std::size_t kSampledMessagesMax = 10;
constexpr std::size_t kReportedBytesMax = 500;

std::string reported_text(std::string_view text) {
  return to_valid_utf8(escape_control(text).substr(0, kReportedBytesMax));
}

const char* follow_state(const FollowReport& report) {
  if (report.url.empty()) return "off";
  if (!report.error.empty()) return "failing";
  return report.applied_at == crdt::WallTime{} ? "waiting" : "applied";
}

// Returns the first message of a sample and the number of the others, or "" if it is empty.
std::string sample_summary(const nlohmann::json& sample) {
  const nlohmann::json& first = child(sample, "first");
  if (!first.is_array() || first.empty() || !first.front().is_string()) return {};
  const std::int64_t count = number_at(sample, "count").value_or(1);
  std::string text = escape_control(first.front().get<std::string>());
  return count > 1 ? text + " (and " + std::to_string(count - 1) + " more)" : text;
}

}  // namespace

void MessageSample::add(std::string_view message) {
  if (++count <= kSampledMessagesMax) first.push_back(reported_text(message));
}

FollowReport read_follow_report(FeatureContext& context) {
  const auto source = stored_follow_source(context);
  if (!source) return {std::string(kFollowKey), reported_text(source.error().message)};
  if (!*source) return {};
  const auto document = context.copy_of(documents::kFollowReport.key());
  const crdt::Leaf* leaf = document ? document->winner(kReportPath) : nullptr;
  const auto report = leaf == nullptr ? FollowReport{} : unpack<FollowReport>(leaf->value);
  return report.url == (*source)->url() ? report : FollowReport{(*source)->url()};
}

void publish_follow_report(FeatureContext& context, FollowReport report) {
  report.error = reported_text(report.error);
  report.etag = reported_text(report.etag);
  const FollowReport old = read_follow_report(context);
  if (report == old) return;
  const auto write = [&](crdt::Edit& edit) { edit.write(kReportPath, pack(report)); };
  if (!context.update(documents::kFollowReport.key(), context.cluster_time(), write)) return;
  if (report.error != old.error && !report.error.empty())
    context.warn(report.url + " is not applied: " + report.error);
  if (report.error != old.error && report.error.empty())
    context.log({}, report.url + " is applied now");
  for (const std::string& problem : report.problems.first) {
    if (!std::ranges::contains(old.problems.first, problem))
      context.warn(report.url + ": " + problem);
  }
}

RouteResponse follow_response(const FollowReport& report) {
  const auto sample = [](const MessageSample& messages) {
    return nlohmann::json{{"count", messages.count}, {"first", messages.first}};
  };
  const bool applied = report.applied_at != crdt::WallTime{};
  return json_response(
      {{"state", follow_state(report)},
       {"url", report.url},
       {"error", report.error},
       {"etag", report.etag},
       {"applied_at", applied ? nlohmann::json(timestamp_text(report.applied_at)) : nullptr},
       {"users", report.users},
       {"pairs", report.pairs},
       {"problems", sample(report.problems)},
       {"missing_emoji", sample(report.missing_emoji)}});
}

std::vector<Gauge> follow_gauges(const FollowReport& report) {
  return {{"persona_file_failing", "1 while the followed users.json is unreadable or invalid.",
           report.error.empty() ? 0U : 1U},
          {"persona_file_problems", "Pairs of the followed users.json that are incomplete.",
           report.problems.count}};
}

Findings check_followed_file(const nlohmann::json& response) {
  const std::string state = string_at(response, "state");
  const std::string url = escape_control(string_at(response, "url"));
  Findings findings;
  if (state == "failing") {
    findings.push_back({"failing-persona-file",
                        url + " is not applied, so personas stay as they were: " +
                            escape_control(string_at(response, "error")),
                        "Correct the file or the peers' s3 settings. To check a copy, run `muster "
                        "onboard users.json --dry-run`. Muster retries automatically"});
  }
  if (state == "waiting") {
    findings.push_back({"unread-persona-file", "No peer has read " + url + " yet",
                        "If this lasts, check that a peer with OAuth settings is ready", false});
  }
  if (const std::string text = sample_summary(child(response, "problems")); !text.empty()) {
    findings.push_back({"incomplete-persona", url + " is applied, except for " + text,
                        "Upload the picture or correct the file. Muster retries automatically"});
  }
  if (const std::string text = sample_summary(child(response, "missing_emoji")); !text.empty()) {
    findings.push_back({"unknown-emoji", "In " + url + ", " + text,
                        "Correct the name in the file, or add the emoji in Slack", false});
  }
  return findings;
}

}  // namespace slack::persona
