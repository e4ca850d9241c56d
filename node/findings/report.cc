#include "node/findings/report.h"

#include <algorithm>
#include <array>
#include <chrono>

#include "crdt/base/bytes.h"
#include "crdt/base/request_id.h"
#include "gossip/protocol/bulletin.h"
#include "node/core/display_text.h"
#include "node/findings/fields.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

constexpr std::size_t kReportTextBytesMax = 1'000;
constexpr std::uint64_t kReportSecondsMax = std::uint64_t{1} << 36;  // Fits a WallTime.

// These follow from the membership or from replicated data.
constexpr auto kCodesThatAllPeersSee = std::to_array<std::string_view>({
    "broken-alert-rule",
    "concurrent-values",
    "deactivated-person",
    "different-provider-secrets",
    "different-provider-settings",
    "drained-peer",
    "draining",
    "equal-letters",
    "failing-contact",
    "guessable-topic",
    "high-severity-is-quiet",
    "in-maintenance",
    "leaver-token",
    "missing-heartbeat",
    "mixed-versions",
    "no-active-peer",
    "no-contact",
    "no-fallback",
    "no-operator",
    "no-quiet-contact",
    "operator-keys-split",
    "past-holidays",
    "peer-without-slack",
    "recent-outage",
    "room-only-policy",
    "route-to-nobody",
    "rule-pages-nobody",
    "schedule-gap",
    "uncovered-duty",
    "service-on-trial",
    "severity-pages-nobody",
    "slack-only-contact",
    "stale-alerts",
    "starting",
    "status-page-stale",
    "syncing-peer",
    "tzdata-differs",
    "unapproved-peer",
    "unattended-alerts",
    "unknown-key",
    "unknown-reference",
    "unknown-room",
    "unknown-schedule",
    "unknown-severity",
    "unmatched-resolution",  // It quotes an alert, which a purge would not remove from a report.
    "void-removal",
});

constexpr auto kCodesThatNeighborsSee = std::to_array<std::string_view>(
    {"different-cluster-secrets", "different-retention", "different-signing-secrets",
     "doubled-peer", "peer-clock-skew"});

constexpr auto kUnitsOfFigures =
    std::to_array<std::string_view>({"s", "min", "h", "B", "KiB", "MiB", "GiB", "TiB"});

std::int64_t report_seconds(crdt::WallTime time) {
  return std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
}

crdt::WallTime report_time_at(const nlohmann::json& object, std::string_view key) {
  return crdt::WallTime(
      std::chrono::seconds(std::min(fields::count_at(object, key), kReportSecondsMax)));
}

std::string report_text(const std::string& text) { return text.substr(0, kReportTextBytesMax); }

bool free_space_differs(const PeerReport& one, const PeerReport& other, std::uint64_t percent) {
  const auto [less, more] =
      std::minmax({one.disk_free_bytes.value_or(0), other.disk_free_bytes.value_or(0)});
  return more - less > more / 100 * percent;
}

}  // namespace

std::string encode_report(const PeerReport& report) {
  nlohmann::json out{{"name", report_text(report.name)},
                     {"software", report_text(report.software)},
                     {"at", report_seconds(report.made_at)},
                     {"days", report.retention_days}};
  if (report.disk_free_bytes) out["free"] = *report.disk_free_bytes;
  constexpr std::size_t kLaterKeysBytes = 64;
  std::size_t bytes = slack::json_text(out).size() + kLaterKeysBytes;
  const auto add_if_it_fits = [&](const char* list, nlohmann::json item) {
    bytes += slack::json_text(item).size() + 1;
    if (bytes > gossip::Bulletin::kBytesMax) return false;
    out[list].push_back(std::move(item));
    return true;
  };
  for (const std::string& duty : report.duties) add_if_it_fits("duties", duty);
  std::uint64_t omitted = report.omitted;
  for (const auto& [finding, since] : report.findings) {
    const bool fits = add_if_it_fits("findings", {{"name", finding.code},
                                                  {"what", report_text(finding.message)},
                                                  {"todo", report_text(finding.remedy)},
                                                  {"wrong", finding.is_problem},
                                                  {"since", report_seconds(since)}});
    if (!fits) ++omitted;
  }
  if (omitted > 0) out["omitted"] = omitted;
  return slack::json_text(out);
}

std::optional<PeerReport> decode_report(std::string_view text) {
  const auto in = slack::parse_json(text);
  if (!in || !in->is_object()) return std::nullopt;
  PeerReport report{fields::text_at(*in, "name"), fields::text_at(*in, "software"),
                    report_time_at(*in, "at")};
  if (in->contains("free")) report.disk_free_bytes = fields::count_at(*in, "free");
  for (std::string& duty : fields::texts_at(*in, "duties")) report.duties.insert(std::move(duty));
  for (const nlohmann::json& one : fields::child(*in, "findings"))
    report.findings.push_back({fields::finding_in(one), report_time_at(one, "since")});
  report.omitted = fields::count_at(*in, "omitted");
  report.retention_days = fields::count_at(*in, "days");
  return report;
}

std::string finding_id(const Finding& finding) {
  const std::string message = escape_control(report_text(finding.message));
  std::string words;
  for (std::string_view rest = message; !rest.empty();) {
    const std::string_view word = rest.substr(0, rest.find_first_of(" (),."));
    rest.remove_prefix(std::min(word.size() + 1, rest.size()));
    if (!word.empty() && !slack::is_digit(word[0]) && !std::ranges::contains(kUnitsOfFigures, word))
      words.append(word).append(" ");
  }
  const auto hash = crdt::request_id_of({finding.code, finding.is_problem ? "!" : "", words});
  return crdt::to_hex(crdt::big_endian(hash.low));
}

bool is_worth_sharing(const Finding& finding, bool links_with_all) {
  return !std::ranges::contains(kCodesThatAllPeersSee, finding.code) &&
         (!links_with_all || !std::ranges::contains(kCodesThatNeighborsSee, finding.code));
}

bool has_news(const PeerReport& report, const PeerReport& earlier) {
  const auto id = [](const DatedFinding& one) { return finding_id(one.finding); };
  return free_space_differs(report, earlier, 10) || report.duties != earlier.duties ||
         report.retention_days != earlier.retention_days ||
         !std::ranges::equal(report.findings, earlier.findings, {}, id, id);
}

bool has_other_figures(const PeerReport& report, const PeerReport& earlier) {
  return free_space_differs(report, earlier, 1) || report.findings != earlier.findings;
}

}  // namespace node
