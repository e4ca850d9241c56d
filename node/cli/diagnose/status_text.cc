#include "node/cli/diagnose/status_text.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "node/cli/common/status_table.h"
#include "node/cli/diagnose/status_details.h"
#include "node/findings/fields.h"
#include "node/findings/status.h"

namespace node::cli {
namespace {

std::string readiness_line(const nlohmann::json& status) {
  static const std::map<std::string_view, std::string_view> kMeanings{
      {"starting", "it is fetching the changes that it missed"},
      {"draining", "it is shutting down"},
      {"joining", "it serves no requests until it has copied the cluster's data"},
      {"removed", "it was removed from the cluster and serves no requests"},
      {"read-only", "it refuses changes, because its disk is full or failing"},
      {"catching up", "it serves no requests until it has resynced from another peer"},
      {"damaged", "corrupt documents await repair from another peer"},
      {"clock", "its clock is more than a minute off Slack's"}};
  const std::string subject = "Peer " + fields::text_at(status, "name");
  const std::string reason = fields::text_at(status, "not_ready");
  if (reason.empty()) return subject + " is ready.\n";
  std::string line = subject + " is NOT READY (" + reason + ")";
  if (reason == "draining" && fields::is_drained(status)) {
    line += ": an operator drained it";
  } else if (const auto meaning = kMeanings.find(reason); meaning != kMeanings.end()) {
    line.append(": ").append(meaning->second);
  }
  return line + ".\n";
}

std::string reach_line(const nlohmann::json& status) {
  const nlohmann::json& peers = fields::child(status, "peers");
  if (fields::true_at(status, "read_only")) return "It has no links while it is read-only.\n";
  if (peers.empty()) return "It has no other peers.\n";
  const auto unlinked =
      static_cast<std::size_t>(std::count_if(peers.begin(), peers.end(), fields::is_unlinked));
  return "It is connected to " + std::to_string(peers.size() - unlinked) + " of " +
         plural(peers.size(), "other peer") + ".\n";
}

std::string drained_line(const nlohmann::json& status) {
  const fields::Names drained = fields::drained_peers(status);
  return drained.empty() ? "" : fields::peers_subject(drained, "is", "are") + " drained.\n";
}

std::string problems_line(const nlohmann::json& status) {
  fields::Names codes;
  const nlohmann::json& peers = fields::child(status, "peers");
  if (std::any_of(peers.begin(), peers.end(), fields::is_unlinked)) {
    codes.emplace_back("unreachable-peer");
  }
  for (const Finding& finding : check_status(status, fields::text_at(status, "software"))) {
    if (finding.is_problem && !std::ranges::contains(codes, finding.code))
      codes.push_back(finding.code);
  }
  if (codes.empty()) return {};
  return "Problems: " + fields::comma_list(codes) + ". Run `muster doctor` for details.\n";
}

std::string membership_cell(const nlohmann::json& peer) {
  if (fields::is_drained(peer)) return "drained";
  return fields::has_roster(peer) ? fields::text_at(peer, "member_state") : "static";
}

std::string link_cell(const nlohmann::json& peer) {
  if (!fields::is_unlinked(peer)) return fields::text_at(peer, "state");
  if (fields::true_at(peer, "too_old")) return "refused: too old";
  const std::string liveness = fields::text_at(peer, "member");
  if (liveness.empty() || liveness == "alive") return "connecting";
  return "unreachable for " + fields::seconds_text(fields::count_at(peer, "member_for_s"));
}

std::string replication_cell(const nlohmann::json& peer) {
  if (fields::true_at(peer, "catching_up")) return "catching up";
  if (fields::text_at(peer, "state") == "relayed" || !peer.contains("lag")) return "unknown";
  const std::uint64_t lag = fields::count_at(peer, "lag");
  if (lag == 0) return fields::is_unlinked(peer) ? "unknown" : "in sync";
  const std::uint64_t age = fields::count_at(peer, "lag_seconds");
  return plural(lag, "change") + " behind" + (age > 0 ? " for " + fields::seconds_text(age) : "");
}

std::string peers_section(const nlohmann::json& status) {
  const nlohmann::json& peers = fields::child(status, "peers");
  if (peers.empty()) return {};
  std::vector<std::vector<std::string>> rows{
      {"NAME", "ADDRESS", "MEMBERSHIP", "LINK", "REPLICATION", "VERSION"}};
  std::string errors;
  for (const nlohmann::json& peer : peers) {
    const std::string name = fields::text_at(peer, "name");
    const std::string software = fields::text_at(peer, "software");
    rows.push_back({name, fields::text_at(peer, "address"), membership_cell(peer), link_cell(peer),
                    replication_cell(peer), software.empty() ? "-" : software});
    if (const std::string error = fields::text_at(peer, "trouble"); !error.empty()) {
      errors.append("  Last error for ").append(name).append(": ").append(error).append("\n");
    }
  }
  return "\nOther peers\n" + draw_rows(rows) + errors;
}

}  // namespace

std::string status_text(const nlohmann::json& status) {
  return readiness_line(status) + reach_line(status) + drained_line(status) +
         problems_line(status) + peers_section(status) + status_details(status);
}

}  // namespace node::cli
