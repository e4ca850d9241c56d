#include "node/findings/slack.h"

#include <cstdint>
#include <cstdlib>
#include <string>
#include <utility>

#include "node/core/display_text.h"
#include "node/findings/fields.h"
#include "slack/workspace/outbound/web_api.h"

namespace node {
namespace {

constexpr std::int64_t kClockWarnMs = 5'000;  // More than a slow request from Slack explains.

void add_clock_offset(const nlohmann::json& status, Findings& findings) {
  const std::int64_t ahead = slack::number_at(status, "clock_ahead_ms").value_or(0);
  if (std::abs(ahead) <= kClockWarnMs) return;
  std::string what = "This machine's clock is " + std::to_string(std::abs(ahead) / 1000) + " s " +
                     (ahead < 0 ? "behind" : "ahead of") + " Slack's";
  if (fields::text_at(status, "not_ready") == "clock") what += ", so the peer fails /readyz";
  const std::uint64_t rejected =
      fields::count_at(fields::child(status, "counters"), "slack_untimely");
  what += rejected > 0 ? ". It has rejected " + plural(rejected, "request") + " as a result"
                       : ". At 300 s, it rejects Slack's requests";
  findings.push_back({"skewed-clock", std::move(what),
                      "Synchronize the clock, for example with `timedatectl set-ntp true`. The "
                      "peer needs no restart"});
}

// slack::TokenStore reports this in place of an error from Slack.
bool is_decryption_error(const std::string& error) { return error.contains("cluster secret"); }

// `where` is "<installation>" or "<installation>/<channel>".
std::string refusal_advice(const std::string& where, const std::string& error) {
  if (is_decryption_error(error)) {
    return "Restore the original peers.cluster_secret_file, and restart the peer";
  }
  if (error == "missing_scope") {
    return "Add the scope under \"OAuth & Permissions\" at api.slack.com and reinstall the app. If "
           "its bot token changes, store it with `muster settings set slack`";
  }
  if (error == "not_in_channel" || error == "channel_not_found") {
    return "Invite the app to that channel";
  }
  if (slack::means_outage(error)) {
    return "Check Slack's status page, and that every peer can reach Slack";
  }
  if (where.contains('/')) {
    return "If the error persists, check that the app may post and pin in that channel";
  }
  return "Install the app in that workspace again, and store its token with `muster settings`";
}

// `subject` is what Slack refuses, such as "board updates".
void add_refusals(const nlohmann::json& status, const nlohmann::json& backlog, const char* code,
                  const std::string& subject, Findings& findings) {
  const std::string scopes = fields::comma_list(fields::texts_at(backlog, "missing_scopes"));
  const bool tokens_reported =
      fields::count_at(fields::child(status, "oauth_tokens"), "undecryptable") > 0;
  const nlohmann::json& refused = fields::child(backlog, "refused");
  for (const auto& entry : refused.items()) {
    const std::string& where = entry.key();
    const std::string error = fields::text_at(refused, where);
    if (tokens_reported && is_decryption_error(error)) continue;
    std::string what = "Slack refuses " + subject;
    what.append(" for ").append(escape_control(where)).append(": ").append(error);
    if (error == "missing_scope" && !scopes.empty()) {
      what.append(" (the bot token lacks ").append(scopes).append(")");
    }
    findings.push_back(
        {code, std::move(what), refusal_advice(where, error) + ". Muster retries automatically"});
    if (slack::means_outage(error)) findings.back().self_alert = slack::SelfAlert::kAsSlackOutage;
  }
}

// Only a peer with a bot token announces the feature "board". The features of a peer that has not
// been heard from are empty.
void add_peers_without_slack(const nlohmann::json& status, Findings& findings) {
  fields::Names without;
  bool is_slack_used = false;
  const auto examine = [&](const nlohmann::json& peer) {
    const nlohmann::json& features = fields::child(peer, "features");
    if (features.contains("board")) {
      is_slack_used = true;
    } else if (!features.empty()) {
      without.push_back(fields::text_at(peer, "name"));
    }
  };
  examine(status);
  for (const nlohmann::json& peer : fields::child(status, "peers")) examine(peer);
  if (!is_slack_used || without.empty()) return;
  findings.push_back(
      {"peer-without-slack",
       fields::peers_subject(without, "has", "have") +
           " no bot token for Slack. If the other peers fail, nobody is paged in Slack",
       "Run `muster settings move slack` here, and there with `--keep cluster`",
       /*is_problem=*/false});
}

}  // namespace

Findings check_slack(const nlohmann::json& status) {
  Findings findings;
  add_clock_offset(status, findings);
  add_peers_without_slack(status, findings);
  add_refusals(status, fields::child(status, "boards"), "refused-board", "board updates", findings);
  for (const auto& entry : fields::child(status, "backlogs").items()) {
    add_refusals(status, entry.value(), "refused-call", escape_control(entry.key()) + " calls",
                 findings);
  }
  return findings;
}

}  // namespace node
