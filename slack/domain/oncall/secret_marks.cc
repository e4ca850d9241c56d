#include "slack/domain/oncall/secret_marks.h"

#include <algorithm>
#include <map>
#include <set>

#include "crdt/document/path.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/sha256.h"
#include "slack/domain/oncall/provider_settings.h"
#include "slack/domain/people/oidc_settings.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

// The path "peer/<letter>" holds the PeerMarks of the peer with that letter.
constexpr const char* kSecretMarksKey = "paging/marks";
constexpr std::string_view kPeerMarksPath = "peer";
constexpr std::size_t kMarkDigits = 4;
constexpr auto kMarksValidFor = 3 * kSecretMarksEvery;  // A removed peer then no longer counts.

struct SecretMark {
  std::string account;  // Peers may use different servers or accounts, with different secrets.
  std::string secret;   // Empty if there is none.

  static auto fields(auto& self) { return std::tie(self.account, self.secret); }
};

struct PeerMarks {
  crdt::WallTime hour;
  std::map<std::string, SecretMark> marks;  // By the section of the configuration.

  static auto fields(auto& self) { return std::tie(self.hour, self.marks); }
};

SecretMark mark_of(const std::string& url, const std::string& user, const std::string& secret) {
  const std::string account = sha256_hex(pack(std::vector{url, user}));
  return {account.substr(0, kMarkDigits),
          secret.empty() ? "" : sha256_hex(account + secret).substr(0, kMarkDigits)};
}

std::map<std::string, SecretMark> marks_of(const AppSettings& settings) {
  std::map<std::string, SecretMark> marks;
  for (const auto& [key, provider] : settings.of<PagingSettings>().providers) {
    if (provider.url.empty()) continue;
    marks["paging." + key] =
        mark_of(provider.url, provider.user,
                provider.secret + (provider.secrets.empty() ? "" : pack(provider.secrets)));
  }
  if (const auto& oidc = settings.of<OidcSettings>(); !oidc.issuer.empty())
    marks["oidc"] = mark_of(oidc.issuer, oidc.client_id, oidc.client_secret);
  return marks;
}

}  // namespace

bool publish_secret_marks(FeatureContext& context) {
  const crdt::WallTime now = context.cluster_time();
  const PeerMarks own{std::chrono::floor<std::chrono::hours>(now), marks_of(context.settings())};
  const bool has_secret =
      std::ranges::any_of(own.marks, [](const auto& mark) { return !mark.second.secret.empty(); });
  const std::string path =
      crdt::child_path(kPeerMarksPath, std::string(1, context.cluster().suffix));
  context.update(kSecretMarksKey, now, [&](crdt::Edit& edit) {
    const crdt::Leaf* stored = edit.document().winner(path);
    if (!has_secret && stored != nullptr) edit.remove(path);
    if (has_secret && (stored == nullptr || stored->value != pack(own)))
      edit.write(path, pack(own));
  });
  return has_secret;
}

Findings review_secret_marks(const PeerView& peer) {
  const auto published = peer.document(kSecretMarksKey);
  if (!published) return {};
  const std::map<std::string, SecretMark> own = marks_of(peer.settings);
  std::map<std::string, std::set<std::string>> differing;  // Peers' letters by section.
  crdt::for_each_below(*published, kPeerMarksPath, [&](const auto& path, auto, auto letter) {
    const auto theirs = unpack<PeerMarks>(published->winner(path)->value);
    if (theirs.hour + kMarksValidFor < peer.now) return;
    for (const auto& [section, mark] : theirs.marks) {
      const auto mine = own.find(section);
      if (mine != own.end() && mine->second.account == mark.account &&
          mine->second.secret != mark.secret) {
        differing[section].emplace(letter);
      }
    }
  });
  Findings findings;
  for (const auto& [section, letters] : differing) {
    findings.push_back(
        {"different-provider-secrets",
         "The peers have different secrets for " + section +
             ". Those with these letters differ from this one: " + comma_list(letters),
         "`muster peers` lists the letters. Put the current secret into the file "
         "that each peer's config.json names"});
  }
  return findings;
}

}  // namespace slack::oncall
