#include "slack/runtime/feature/sign_in.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <map>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "crdt/repository/keyspace.h"
#include "crdt/types/counter.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack {
namespace {

constexpr std::string_view kSignInsRevokedPath = "revoked";
const crdt::Counter kEndedLifetimes("lifetime");

std::string_view sign_in_folder(SignInKind kind) {
  if (kind == SignInKind::kSpent) return "spent";
  if (kind == SignInKind::kEnded) return "ended";
  if (kind == SignInKind::kInvitation) return "invited";
  return kind == SignInKind::kLink ? "link" : "session";
}

std::string sign_in_path(SignInKind kind, std::string_view secret) {
  std::array<unsigned char, 32> hash{};
  CHECK(crypto_generichash(hash.data(), hash.size(), crdt::unsigned_data(secret), secret.size(),
                           nullptr, 0) == 0);
  return crdt::child_path(sign_in_folder(kind),
                          crdt::to_hex(std::string(hash.begin(), hash.end())));
}

crdt::WallTime wall_time_of(crdt::LwwTimestamp timestamp) {
  return crdt::WallTime(std::chrono::microseconds(timestamp.micros));
}

crdt::WallTime revoked_until(const crdt::Document& document) {
  const crdt::Leaf* latest = document.winner(kSignInsRevokedPath);
  return latest == nullptr ? crdt::WallTime{} : wall_time_of(latest->timestamp);
}

bool is_valid_sign_in(const std::string& path, const SignIn& sign_in,
                      const crdt::Document& document, crdt::WallTime now) {
  const std::string mark =
      std::string(sign_in_folder(SignInKind::kEnded)) + path.substr(path.find('/'));
  return now < sign_in.expires && !is_revoked(document, sign_in.created) &&
         sign_in.lifetime >= lifetime_in(document) &&
         (mark == path || document.winner(mark) == nullptr);
}

// With their paths, by the time of creation.
auto read_sign_ins(const crdt::Document& document, SignInKind kind) {
  std::multimap<crdt::WallTime, std::pair<std::string, SignIn>> all;
  crdt::for_each_below(document, sign_in_folder(kind), [&](const auto& path, auto leaves, auto) {
    const auto sign_in = unpack<SignIn>(leaves.front().value);
    all.emplace(sign_in.created, std::pair(path, sign_in));
  });
  return all;
}

}  // namespace

std::optional<Credential> Credential::parse(std::string_view text) {
  const std::size_t dot = text.rfind('.');
  if (dot == std::string_view::npos) return std::nullopt;
  Credential credential{std::string(text.substr(0, dot)), std::string(text.substr(dot + 1))};
  if (!crdt::keyspace::valid_document_key(credential.key())) return std::nullopt;
  return credential;
}

std::string subject_of(const Caller& caller) {
  return caller.user.empty() ? "token-" + caller.name : "user-" + caller.user;
}

std::string sign_in_key_of(const std::string& user) {
  return documents::kSignIns.key() + subject_of({.user = user});
}

std::optional<SignIn> find_sign_in(const crdt::Document& document, SignInKind kind,
                                   std::string_view secret, crdt::WallTime now) {
  const crdt::Leaf* leaf = document.winner(sign_in_path(kind, secret));
  if (leaf == nullptr) return std::nullopt;
  auto sign_in = unpack<SignIn>(leaf->value);
  if (!is_valid_sign_in(leaf->path, sign_in, document, now)) return std::nullopt;
  return sign_in;
}

std::vector<SignIn> list_sessions(const crdt::Document& document, crdt::WallTime now,
                                  SignInKind kind) {
  std::vector<SignIn> sessions;
  for (const auto& [created, entry] : read_sign_ins(document, kind)) {
    if (is_valid_sign_in(entry.first, entry.second, document, now))
      sessions.push_back(entry.second);
  }
  return sessions;
}

void add_sign_in(crdt::Edit& edit, SignInKind kind, std::string_view secret, SignIn sign_in) {
  const crdt::Document& document = edit.document();
  const std::string path = sign_in_path(kind, secret);
  auto others = read_sign_ins(document, kind);
  std::erase_if(others, [&](const auto& other) {
    if (other.second.first == path) return true;  // A renewal needs no room.
    const bool valid = is_valid_sign_in(other.second.first, other.second.second, document,
                                        wall_time_of(edit.time()));
    if (!valid) edit.remove(other.second.first);
    return !valid;
  });
  while (others.size() >= kSignInsMax) edit.remove(others.extract(others.begin()).mapped().first);
  // A known revocation came first, whatever the two peers' clocks say.
  sign_in.created =
      std::max(sign_in.created, revoked_until(document) + std::chrono::microseconds(1));
  sign_in.lifetime = lifetime_in(document);
  edit.write(path, pack(sign_in));
}

void remove_sign_in(crdt::Edit& edit, SignInKind kind, std::string_view secret) {
  edit.remove(sign_in_path(kind, secret));
}

// The mark outlasts the renewals of a partition that lasts for two months.
void end_session(crdt::Edit& edit, std::string_view secret) {
  const crdt::WallTime now = wall_time_of(edit.time());
  remove_sign_in(edit, SignInKind::kSession, secret);
  add_sign_in(edit, SignInKind::kEnded, secret, {{}, now, now + 3 * kSessionLifetime});
}

void remove_sessions_if(crdt::Edit& edit, const std::function<bool(const SignIn&)>& is_removed) {
  for (const SignInKind kind : {SignInKind::kSession, SignInKind::kLink}) {
    for (const auto& [created, entry] : read_sign_ins(edit.document(), kind)) {
      if (is_removed(entry.second)) edit.remove(entry.first);
    }
  }
}

void revoke_sign_ins(crdt::Edit& edit) {
  crdt::WallTime until = std::max(wall_time_of(edit.time()), revoked_until(edit.document()));
  for (const SignInKind kind : {SignInKind::kSession, SignInKind::kLink}) {
    for (const auto& [created, entry] : read_sign_ins(edit.document(), kind)) {
      until = std::max(until, created);
      edit.remove(entry.first);
    }
  }
  edit.write_with_timestamp(kSignInsRevokedPath, "", {until.time_since_epoch().count()},
                            edit.origin());
}

bool is_revoked(const crdt::Document& document, crdt::WallTime created) {
  return created <= revoked_until(document);
}

void spend_invitations(crdt::Edit& edit) {
  for (auto& [created, entry] : read_sign_ins(edit.document(), SignInKind::kInvitation)) {
    auto& [path, mark] = entry;
    mark.expires += std::chrono::days(1);  // Peers' clocks differ.
    edit.remove(path);
    edit.write(std::string(sign_in_folder(SignInKind::kSpent)) + path.substr(path.find('/')),
               pack(mark));
  }
}

std::uint32_t lifetime_in(const crdt::Document& document) {
  return static_cast<std::uint32_t>(kEndedLifetimes.total(document));
}

void end_lifetime(crdt::Edit& edit) {
  if (crdt::injected(crdt::Bug::kCredentialOutlivesPerson)) return;
  kEndedLifetimes.add(edit, 1);
  spend_invitations(edit);
}

}  // namespace slack
