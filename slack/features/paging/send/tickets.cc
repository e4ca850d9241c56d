#include "slack/features/paging/send/tickets.h"

#include <openssl/crypto.h>

#include <algorithm>

#include "crdt/base/byte_io.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/sha256.h"
#include "slack/domain/oncall/address_book.h"
#include "slack/domain/oncall/lifetimes.h"
#include "slack/runtime/feature/documents.h"

namespace slack::paging {
namespace {

// Peers that write a key concurrently leave siblings. All are accepted, and the oldest signs.
constexpr std::string_view kTicketKeyPath = "key";
constexpr std::size_t kTicketSignatureBytes = 12;
// The lifetime and the tag of the address are above these bits. Both are zero in the links of
// releases up to 0.4.0, which are still decoded.
constexpr unsigned kReleasedTicketBits = 32;

std::vector<std::string> stored_ticket_keys(FeatureContext& context) {
  const auto document = context.copy_of(documents::kLinkKeys.key());
  if (!document) return {};
  const auto stored = document->at(kTicketKeyPath);
  std::vector<crdt::Leaf> leaves(stored.begin(), stored.end());
  std::ranges::sort(leaves, {}, &crdt::Leaf::timestamp);
  std::vector<std::string> keys;
  keys.reserve(leaves.size());
  for (const crdt::Leaf& leaf : leaves) keys.emplace_back(leaf.value);
  return keys;
}

std::string ticket_signature(const std::string& key, std::string_view content) {
  return hmac_sha256(key, content).substr(0, kTicketSignatureBytes);
}

enum class KeyState { kExpired, kAcknowledges, kSignsIn };

struct TicketKey {
  std::string key;
  KeyState state;

  [[nodiscard]] bool has_signed(std::string_view content, std::string_view signature) const {
    return CRYPTO_memcmp(ticket_signature(key, content).data(), signature.data(),
                         kTicketSignatureBytes) == 0;
  }
};

// The oldest is first.
std::vector<TicketKey> ticket_keys(FeatureContext& context) {
  std::vector<TicketKey> keys;
  KeyState state = KeyState::kAcknowledges;
  for (LinkKey& derived : context.link_keys()) {
    keys.push_back({std::move(derived.key), keys.empty() ? KeyState::kSignsIn : state});
    const bool is_rotated = derived.made != crdt::WallTime();
    state = is_rotated && derived.made + kTicketLifetime < context.cluster_time()
                ? KeyState::kExpired
                : KeyState::kAcknowledges;
  }
  std::vector<std::string> stored = stored_ticket_keys(context);
  std::ranges::reverse(stored);
  for (std::string& key : stored) keys.push_back({std::move(key), state});
  std::ranges::reverse(keys);
  return keys;
}

struct VerifiedTicket {
  std::string_view bytes;  // The first signature and the content.
  std::string key;         // Of the first signature.
  KeyState state;          // The better one of both signatures.
};

// A token is a signature, the content, and perhaps a second signature over both.
std::optional<VerifiedTicket> verify_ticket(const std::vector<TicketKey>& keys,
                                            std::string_view token) {
  for (const std::size_t second : {std::size_t{0}, kTicketSignatureBytes}) {
    if (token.size() <= kTicketSignatureBytes + second) break;
    const std::string_view bytes = token.substr(0, token.size() - second);
    const auto first = std::ranges::find_if(keys, [&](const TicketKey& key) {
      return key.has_signed(bytes.substr(kTicketSignatureBytes), bytes);
    });
    if (first == keys.end()) continue;
    KeyState state = first->state;
    for (const TicketKey& key : keys) {
      if (second > 0 && key.state > state && key.has_signed(bytes, token.substr(bytes.size())))
        state = key.state;
    }
    if (state != KeyState::kExpired) return VerifiedTicket{bytes, first->key, state};
  }
  return std::nullopt;
}

// Returns 0 for no address. The key keeps anyone from choosing two addresses with one tag.
std::uint64_t address_tag(const std::string& key, const std::string& address) {
  if (address.empty()) return 0;
  return 1 + crdt::request_id_of({hmac_sha256(key, "to " + comparable_address(address))}).high %
                 0xFF'FFFF;
}

bool has_tagged_address(FeatureContext& context, const std::string& user, const std::string& key,
                        std::uint64_t tag) {
  if (tag == 0) return true;
  Pageable person = OnCallSetup(context).person(user);
  if (person.email) person.contacts.push_back(*person.email);
  return std::ranges::any_of(
      person.contacts, [&](const Contact& one) { return address_tag(key, one.address) == tag; });
}

}  // namespace

void ensure_ticket_key(FeatureContext& context) {
  if (!stored_ticket_keys(context).empty()) return;
  const std::string key = context.draw_secret();
  context.update(documents::kLinkKeys.key(), context.cluster_time(),
                 [&](crdt::Edit& edit) { edit.write(kTicketKeyPath, key); });
}

std::string issue_token(FeatureContext& context, const Ticket& ticket) {
  ensure_ticket_key(context);
  std::vector<TicketKey> keys = ticket_keys(context);
  std::erase_if(keys, [](const TicketKey& key) { return key.state == KeyState::kExpired; });
  if (keys.empty()) return "";
  crdt::ByteWriter out;
  const auto lifetime = lifetime_of(view_of(context), ticket.user);
  const std::uint64_t tag =
      ticket.sign_in_minutes == 0 ? 0 : address_tag(keys.front().key, ticket.address);
  out.varint(std::uint64_t{lifetime ? *lifetime : 0} << kReleasedTicketBits |
             static_cast<std::uint32_t>(unix_seconds(context.cluster_time())));
  out.varint(tag << kReleasedTicketBits | ticket.sign_in_minutes).length_prefixed(ticket.user);
  for (const PageRef& ref : ticket.pages)
    out.length_prefixed(ref.incident.name()).length_prefixed(ref.page);
  const std::string content = out.take();
  std::string bytes = ticket_signature(keys.front().key, content) + content;
  if (keys.front().state != keys.back().state) bytes += ticket_signature(keys.back().key, bytes);
  return to_base64url(bytes);
}

std::optional<Ticket> redeem_token(FeatureContext& context, std::string_view token) {
  const std::string bytes = from_base64url(token);
  const auto verified = verify_ticket(ticket_keys(context), bytes);
  if (!verified) return std::nullopt;
  crdt::ByteReader in(verified->bytes.substr(kTicketSignatureBytes));
  const std::uint64_t issued = in.varint();
  const std::uint64_t minutes = in.varint();
  Ticket ticket{.issued = crdt::WallTime(std::chrono::seconds(static_cast<std::uint32_t>(issued))),
                .id = std::string(verified->bytes)};
  if (ticket.issued + kTicketLifetime < context.cluster_time()) return std::nullopt;
  ticket.sign_in_minutes = static_cast<std::uint32_t>(minutes);
  ticket.user = in.length_prefixed();
  // A peer that lags or is being repaired still takes an acknowledgement.
  const auto lifetime = lifetime_of(view_of(context), ticket.user);
  if (lifetime && *lifetime > issued >> kReleasedTicketBits) return std::nullopt;
  ticket.can_sign_in =
      verified->state == KeyState::kSignsIn && ticket.sign_in_minutes > 0 && lifetime &&
      *lifetime == issued >> kReleasedTicketBits &&
      has_tagged_address(context, ticket.user, verified->key, minutes >> kReleasedTicketBits);
  while (in.left() > 0) {
    const auto incident = Home::from_name(in.length_prefixed());
    if (!incident) return std::nullopt;
    ticket.pages.push_back({*incident, std::string(in.length_prefixed())});
  }
  return ticket;
}

std::string reply_code(std::string_view page) {
  return std::to_string(1'000 + crdt::request_id_of({page}).high % 9'000);
}

}  // namespace slack::paging
