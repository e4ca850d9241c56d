// The tokens in links and buttons that acknowledge pages and sign people in.
//
// A token states whom it was sent to and which pages it answers, and is signed with keys that all
// peers have. It therefore works on a peer that has not heard of the page.
//
// Only the key of the current cluster secret signs people in. The stored key only acknowledges,
// because backups hold it. It serves the peers that lack the secret, and those of release 0.6.0.
// After a rotation, all earlier keys acknowledge for kTicketLifetime. The oldest key that
// acknowledges signs each new token too, so that a peer without the current one takes the answer.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "slack/features/paging/pages/page_store.h"

namespace slack::paging {

inline constexpr std::chrono::days kTicketLifetime{7};
inline constexpr std::uint32_t kPageSignInMinutes = 60;
inline constexpr std::uint32_t kRequestedSignInMinutes = 15;
inline constexpr std::uint32_t kInvitationMinutes = kTicketLifetime / std::chrono::minutes(1);

struct Ticket {
  std::string user{};
  std::vector<PageRef> pages{};       // None for a test page or a requested sign-in.
  std::uint32_t sign_in_minutes = 0;  // For this long, it signs its user in once.
  std::string address{};  // To which it is sent. It signs in only while the user has that address.
  crdt::WallTime issued{};   // Set by redeem_token().
  std::string id{};          // Set by redeem_token(). It cannot be guessed.
  bool can_sign_in = false;  // Set by redeem_token(), if nothing but its age or use prevents that.
};

// Stores a key if this peer has none. Call it before pages are likely, so that all peers have the
// key by then.
void ensure_ticket_key(FeatureContext& context);

// Whether this peer can issue tokens that sign people in.
[[nodiscard]] inline bool has_sign_in_key(const FeatureContext& context) {
  return !context.link_keys().empty();
}

// Returns "" if no key could be stored.
[[nodiscard]] std::string issue_token(FeatureContext& context, const Ticket& ticket);
// Returns nothing for a token that is invalid, has expired, or is from an earlier lifetime.
[[nodiscard]] std::optional<Ticket> redeem_token(FeatureContext& context, std::string_view token);

// The number with which a reply by SMS names a page.
[[nodiscard]] std::string reply_code(std::string_view page);

}  // namespace slack::paging
