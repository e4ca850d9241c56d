// Console sessions and the one-time links that start them. See docs/design/security.md.
//
// Each *subject*, a person or a token, has one document "signin/<subject>":
//
//   session/<hash>  a SignIn. The hash is that of the secret, which only its holder has.
//   link/<hash>     a SignIn that can be exchanged once for a session.
//   spent/<hash>    a SignIn that marks a message's link as used, until that link expires.
//   ended/<hash>    a SignIn that marks a session as signed out. A concurrent renewal keeps it.
//   invited/<hash>  a SignIn that lists an invitation, which is a signed token.
//   lifetime/       a counter. Sign-ins from before its last increment are invalid.
//   revoked         all sign-ins created up to this leaf's time are invalid.
//
// The last two also end the sign-ins that another side of a partition has created.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/document/edit.h"
#include "slack/runtime/feature/caller.h"
#include "slack/runtime/feature/documents.h"

namespace slack {

inline constexpr std::chrono::minutes kLinkLifetime{10};
// From a session's last renewal. Long enough that a responder is still signed in when Slack goes
// down.
inline constexpr std::chrono::days kSessionLifetime{30};
// Of one subject and kind. A further one ends the oldest.
inline constexpr std::size_t kSignInsMax = 50;

enum class SignInKind { kSession, kLink, kSpent, kEnded, kInvitation };

struct SignIn {
  Caller caller;
  crdt::WallTime created;  // For a session from a link, when the link was created.
  crdt::WallTime expires;
  std::string token_hash{};  // Of the granted token on which the session depends, if any.
  bool needs_press = false;  // Of a link: loading the console is not enough to use it.
  // For a session from a peer's own token: that peer, and a fingerprint of the token.
  std::string peer{};
  std::string local_token{};
  std::uint32_t lifetime = 0;  // Set by add_sign_in().
  // Whether use extends a person's session. It reads as false if a release up to 0.6.0 has stored
  // the sign-in, because those do not say whether it came from a page or from single sign-on.
  bool is_renewable = true;

  static auto fields(auto& self) {
    auto& who = self.caller;
    return std::tie(who.role, who.name, who.user, who.team, who.enterprise, who.guest, self.created,
                    self.expires, self.token_hash, self.needs_press, self.peer, self.local_token,
                    self.lifetime, who.is_from_page, self.is_renewable);
  }
};

// The text of a cookie or a link: "<subject>.<secret>".
struct Credential {
  std::string subject;
  std::string secret;

  [[nodiscard]] static std::optional<Credential> parse(std::string_view text);
  [[nodiscard]] std::string text() const { return subject + '.' + secret; }
  [[nodiscard]] std::string key() const { return documents::kSignIns.key(subject); }
};

// "user-U012AB3CD" or "token-alice".
[[nodiscard]] std::string subject_of(const Caller& caller);
[[nodiscard]] std::string sign_in_key_of(const std::string& user);

// Returns nothing if the sign-in is unknown, expired or revoked.
[[nodiscard]] std::optional<SignIn> find_sign_in(const crdt::Document& document, SignInKind kind,
                                                 std::string_view secret, crdt::WallTime now);
// Returns the valid ones, oldest first.
[[nodiscard]] std::vector<SignIn> list_sessions(const crdt::Document& document, crdt::WallTime now,
                                                SignInKind kind = SignInKind::kSession);

// Also removes the sign-ins that are no longer valid at the edit's time.
void add_sign_in(crdt::Edit& edit, SignInKind kind, std::string_view secret, SignIn sign_in);
void remove_sign_in(crdt::Edit& edit, SignInKind kind, std::string_view secret);
void end_session(crdt::Edit& edit, std::string_view secret);
void remove_sessions_if(crdt::Edit& edit, const std::function<bool(const SignIn&)>& is_removed);
void revoke_sign_ins(crdt::Edit& edit);
[[nodiscard]] bool is_revoked(const crdt::Document& document, crdt::WallTime created);

// Marks all listed invitations as used.
void spend_invitations(crdt::Edit& edit);

// A person's *lifetime* ends when they leave, return or are deleted. Returns how many have ended.
[[nodiscard]] std::uint32_t lifetime_in(const crdt::Document& document);
void end_lifetime(crdt::Edit& edit);

}  // namespace slack
