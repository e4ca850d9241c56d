#include "node/findings/secrets.h"

#include <string>
#include <string_view>

#include "node/core/display_text.h"
#include "node/findings/fields.h"

namespace node {
namespace {

constexpr std::uint64_t kForgedMin = 3;     // Fewer bad signatures may come from a port scan.
constexpr std::uint64_t kForgedNoise = 10;  // Among valid requests, this many are a pattern.

constexpr const char* kCopySigningSecret =
    "Copy \"Basic Information\" > \"Signing Secret\" from the app's page at api.slack.com, and "
    "run `muster settings set slack signing_secret_file=-`. If the peer's file names a secret, "
    "replace that one; a variable needs a restart";

void add_bad_signatures(const nlohmann::json& status, Findings& findings) {
  using fields::count_at;
  const nlohmann::json& counters = fields::child(status, "counters");
  std::uint64_t forged = count_at(counters, "slack_forged");
  std::uint64_t genuine = count_at(counters, "slack_commands") +
                          count_at(counters, "slack_events") + count_at(counters, "slack_presses");
  // Earlier requests say nothing about a secret that was reloaded since.
  if (const auto* since = slack::member(status, "signatures_since_secret_change")) {
    forged = count_at(*since, "forged");
    genuine = count_at(*since, "genuine");
  }
  const std::string counts = plural(forged, "request") + " had an invalid signature, and " +
                             std::to_string(genuine) + " had a valid one";
  if (forged >= kForgedMin && forged > genuine) {
    findings.push_back(with_self_alert(
        slack::SelfAlert::kNever,
        {"wrong-secret", "The signing secret is probably wrong: " + counts, kCopySigningSecret}));
  } else if (forged >= kForgedNoise) {
    findings.push_back(with_self_alert(
        slack::SelfAlert::kNever,
        {"forged-requests", "A client other than Slack reaches the Slack listener: " + counts,
         "Allow only the load balancer to connect to slack.listen"}));
  }
}

// Names the linked peers that have `flag` set, and says which side is in the minority. Returns ""
// if there are none.
std::string mismatch_text(const nlohmann::json& status, std::string_view flag,
                          const std::string& secret) {
  fields::Names differing;
  std::size_t agreeing = 1;  // This peer.
  for (const nlohmann::json& peer : fields::child(status, "peers")) {
    if (fields::true_at(peer, flag)) {
      differing.push_back(fields::text_at(peer, "name"));
    } else if (fields::text_at(peer, "state") == "linked") {
      ++agreeing;
    }
  }
  if (differing.empty()) return {};
  std::string text = fields::peers_subject(differing, "has", "have") + " a different " + secret +
                     " than this peer";
  if (agreeing < differing.size()) text += ", so this peer's is probably wrong";
  if (agreeing > differing.size()) text += ", which agrees with the majority";
  return text;
}

void add_secret_mismatches(const nlohmann::json& status, Findings& findings) {
  const std::string signing = mismatch_text(status, "other_signing_secret", "signing secret");
  if (!signing.empty()) {
    findings.push_back({"different-signing-secrets",
                        signing + ". A peer with the wrong secret rejects Slack's requests",
                        kCopySigningSecret});
  }
  const std::string cluster = mismatch_text(status, "other_cluster_secret", "cluster secret");
  if (!cluster.empty()) {
    findings.push_back({"different-cluster-secrets",
                        cluster + ". Invitations and OAuth tokens from one side fail on the other",
                        "Copy the original peers.cluster_secret_file to each peer that has a wrong "
                        "one, then restart that peer"});
  }
}

}  // namespace

Findings check_token_counts(std::uint64_t readable, std::uint64_t undecryptable) {
  if (undecryptable == 0) return {};
  return {{"undecryptable-tokens",
           "This peer's cluster secret cannot decrypt " + std::to_string(undecryptable) + " of " +
               plural(readable + undecryptable, "stored OAuth token") +
               " checked. The peer cannot call Slack for those workspaces and users",
           "Put the secret that encrypted them in peers.cluster_secret_file on every peer, and "
           "restart. If that secret is lost, install the app again and have the users reconnect"}};
}

Findings check_secrets(const nlohmann::json& status) {
  Findings findings;
  add_bad_signatures(status, findings);
  add_secret_mismatches(status, findings);
  const nlohmann::json& tokens = fields::child(status, "oauth_tokens");
  append_findings(findings, check_token_counts(fields::count_at(tokens, "readable"),
                                               fields::count_at(tokens, "undecryptable")));
  return findings;
}

}  // namespace node
