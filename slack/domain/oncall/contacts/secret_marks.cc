#include "slack/domain/oncall/contacts/secret_marks.h"

#include <algorithm>
#include <map>
#include <set>

#include "crdt/document/path.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/sha256.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/domain/people/oidc_settings.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

constexpr std::string_view kPeerMarksPath = "peer";
constexpr std::string_view kProviderSectionPrefix = "paging.";
constexpr std::size_t kMarkDigits = 4;
constexpr auto kMarksValidFor = 3 * kSecretMarksEvery;

struct SecretMark {
  std::string account;  // Peers may use different servers or accounts, with different secrets.
  std::string secret;   // Empty if there is none.

  static auto fields(auto& self) { return std::tie(self.account, self.secret); }
  bool operator==(const SecretMark&) const = default;
};

struct PeerMarks {
  crdt::WallTime hour;
  std::map<std::string, SecretMark> marks;  // By the section of the configuration.
  std::string name{};

  static auto fields(auto& self) { return std::tie(self.hour, self.marks, self.name); }
};

SecretMark mark_of(const std::string& url, const std::string& user, const std::string& secret) {
  const std::string account = sha256_hex(pack(std::vector{url, user}));
  return {account.substr(0, kMarkDigits),
          secret.empty() ? "" : sha256_hex(account + secret).substr(0, kMarkDigits)};
}

using SecretMarks = std::map<std::string, SecretMark>;

SecretMarks marks_of(const ProviderMap& providers) {
  SecretMarks marks;
  for (const auto& [key, provider] : providers) {
    if (provider.url.empty()) continue;
    marks[crdt::concat(kProviderSectionPrefix, key)] =
        mark_of(provider.url, provider.user,
                provider.secret + (provider.secrets.empty() ? "" : pack(provider.secrets)));
  }
  return marks;
}

// Returns "ntfy" for "paging.ntfy", and "" for a section that is not a provider's.
std::string provider_key_in(const std::string& section) {
  return section.starts_with(kProviderSectionPrefix) ? section.substr(kProviderSectionPrefix.size())
                                                     : "";
}

SecretMarks marks_of_file(const AppSettings& settings) {
  SecretMarks marks = marks_of(settings.of<PagingSettings>().providers);
  if (const auto& oidc = settings.of<OidcSettings>(); !oidc.issuer.empty())
    marks["oidc"] = mark_of(oidc.issuer, oidc.client_id, oidc.client_secret);
  return marks;
}

// Returns the marks of each member that has published any, by its name.
std::map<std::string, SecretMarks> marks_by_peer(const PeerView& peer,
                                                 const std::vector<std::string>& members) {
  std::map<std::string, SecretMarks> all{{members.front(), marks_of_file(peer.settings)}};
  const auto published = peer.document(documents::kSecretMarks.key());
  if (!published) return all;
  crdt::for_each_below(*published, kPeerMarksPath, [&](const auto& path, auto, auto) {
    const auto theirs = unpack<PeerMarks>(published->winner(path)->value);
    if (theirs.hour + kMarksValidFor >= peer.now && std::ranges::contains(members, theirs.name))
      all.emplace(theirs.name, theirs.marks);
  });
  return all;
}

// The peers, by how their settings for a section compare to the cluster's, or else to this peer's.
struct SectionPeers {
  std::vector<std::string> having;
  std::vector<std::string> lacking;
  std::vector<std::string> with_other_secret;
  std::vector<std::string> with_other_account;
};

void report_section(const std::string& section, const SectionPeers& peers, bool is_shared,
                    bool is_used, Findings& findings) {
  const std::string key = provider_key_in(section);
  const bool is_provider = !key.empty();
  const std::string share = "`muster providers set " + key + '`';
  const std::string differ =
      is_shared ? ". These differ from the cluster's: " : ". These differ from this one: ";
  std::string remedy =
      "Remove " + section + " from each peer's config.json, so that the cluster's settings apply";
  if (!is_shared)
    remedy = is_provider ? "Run " + share + " on a peer that is right. " + remedy
                         : "Correct each peer's config.json and the file of the secret";
  if (is_provider && !is_shared && !peers.lacking.empty()) {
    findings.push_back({"missing-provider",
                        "These peers have no settings for " + section +
                            ", so they cannot take over its pages: " + comma_list(peers.lacking),
                        "Run " + share + " on " + peers.having.front() +
                            ", which shares its settings with the cluster",
                        is_used});
  }
  if (!peers.with_other_secret.empty())
    findings.push_back({"different-provider-secrets",
                        "The peers have different secrets for " + section + differ +
                            comma_list(peers.with_other_secret),
                        remedy});
  if (!peers.with_other_account.empty())
    findings.push_back({"different-provider-settings",
                        "The peers have different servers or accounts for " + section + differ +
                            comma_list(peers.with_other_account),
                        remedy, false});
}

}  // namespace

bool publish_secret_marks(FeatureContext& context) {
  const crdt::WallTime now = context.cluster_time();
  const PeerMarks own{std::chrono::floor<std::chrono::hours>(now),
                      marks_of_file(context.settings()), context.peer_names().front()};
  if (own.marks.empty() && !context.is_stored(documents::kSecretMarks.key())) return false;
  const std::string path =
      crdt::child_path(kPeerMarksPath, std::string(1, context.cluster().suffix));
  context.update(documents::kSecretMarks.key(), now, [&](crdt::Edit& edit) {
    const crdt::Leaf* stored = edit.document().winner(path);
    if (stored == nullptr || stored->value != pack(own)) edit.write(path, pack(own));
  });
  return true;
}

std::map<std::string, std::set<std::string>> providers_in_files(const PeerView& peer) {
  std::map<std::string, std::set<std::string>> keys;
  if (!peer.peer_names) return keys;
  for (const auto& [name, marks] : marks_by_peer(peer, peer.peer_names())) {
    for (const auto& [section, mark] : marks) keys[name].insert(provider_key_in(section));
    keys[name].erase("");
  }
  return keys;
}

Findings review_secret_marks(const PeerView& peer, const std::set<std::string>& used) {
  if (!peer.peer_names) return {};
  const std::vector<std::string> members = peer.peer_names();
  const auto by_peer = marks_by_peer(peer, members);
  const SecretMarks shared = marks_of(peer.settings.of<PagingSettings>().shared.providers);
  SecretMarks standard = shared;
  standard.merge(marks_of_file(peer.settings));
  std::map<std::string, SectionPeers> sections;
  for (const auto& [name, marks] : by_peer) {
    for (const auto& [section, mark] : marks) {
      SectionPeers& peers = sections[section];
      peers.having.push_back(name);
      const auto expected = standard.find(section);
      if (expected == standard.end() || expected->second == mark) continue;
      (expected->second.account == mark.account ? peers.with_other_secret
                                                : peers.with_other_account)
          .push_back(name);
    }
  }
  Findings findings;
  for (auto& [section, peers] : sections) {
    for (const auto& [name, marks] : by_peer) {
      if (!marks.contains(section)) peers.lacking.push_back(name);
    }
    report_section(section, peers, shared.contains(section),
                   used.contains(provider_key_in(section)), findings);
  }
  return findings;
}

}  // namespace slack::oncall
