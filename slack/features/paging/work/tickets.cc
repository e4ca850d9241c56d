#include "slack/features/paging/work/tickets.h"

#include <openssl/crypto.h>

#include <algorithm>

#include "crdt/base/byte_io.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/sha256.h"
#include "slack/domain/oncall/address_book.h"
#include "slack/domain/oncall/lifetimes.h"

namespace slack::paging {
namespace {

// Peers that write a key concurrently leave siblings. All are accepted, and the oldest signs.
constexpr const char* kTicketKeysKey = "paging/keys";
constexpr std::string_view kTicketKeyPath = "key";
constexpr std::size_t kTicketSignatureBytes = 12;
// The lifetime and the tag of the address are above the bits that releases up to 0.4.0 read.
constexpr unsigned kReleasedTicketBits = 32;

std::vector<std::string> ticket_keys(FeatureContext& context) {
  const auto document = context.copy_of(kTicketKeysKey);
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
  if (!ticket_keys(context).empty()) return;
  const std::string key = context.draw_secret();
  context.update(kTicketKeysKey, context.cluster_time(),
                 [&](crdt::Edit& edit) { edit.write(kTicketKeyPath, key); });
}

std::string issue_token(FeatureContext& context, const Ticket& ticket) {
  ensure_ticket_key(context);
  const std::vector<std::string> keys = ticket_keys(context);
  if (keys.empty()) return "";
  crdt::ByteWriter out;
  const auto lifetime = lifetime_of(view_of(context), ticket.user);
  const std::uint64_t tag =
      ticket.sign_in_minutes == 0 ? 0 : address_tag(keys.front(), ticket.address);
  out.varint(std::uint64_t{lifetime ? *lifetime : 0} << kReleasedTicketBits |
             static_cast<std::uint32_t>(unix_seconds(context.cluster_time())));
  out.varint(tag << kReleasedTicketBits | ticket.sign_in_minutes).length_prefixed(ticket.user);
  for (const PageRef& ref : ticket.pages)
    out.length_prefixed(ref.incident.name()).length_prefixed(ref.page);
  const std::string content = out.take();
  return to_base64url(ticket_signature(keys.front(), content) + content);
}

std::optional<Ticket> redeem_token(FeatureContext& context, std::string_view token) {
  const std::string bytes = from_base64url(token);
  if (bytes.size() <= kTicketSignatureBytes) return std::nullopt;
  const std::string_view content = std::string_view(bytes).substr(kTicketSignatureBytes);
  const std::vector<std::string> keys = ticket_keys(context);
  const auto signer = std::ranges::find_if(keys, [&](const std::string& key) {
    return CRYPTO_memcmp(ticket_signature(key, content).data(), bytes.data(),
                         kTicketSignatureBytes) == 0;
  });
  if (signer == keys.end()) return std::nullopt;
  crdt::ByteReader in(content);
  const std::uint64_t issued = in.varint();
  const std::uint64_t minutes = in.varint();
  Ticket ticket{.issued = crdt::WallTime(std::chrono::seconds(static_cast<std::uint32_t>(issued))),
                .id = bytes};
  if (ticket.issued + kTicketLifetime < context.cluster_time()) return std::nullopt;
  ticket.sign_in_minutes = static_cast<std::uint32_t>(minutes);
  ticket.user = in.length_prefixed();
  // A peer that lags or is being repaired still takes an acknowledgement.
  const auto lifetime = lifetime_of(view_of(context), ticket.user);
  if (lifetime && *lifetime > issued >> kReleasedTicketBits) return std::nullopt;
  ticket.can_sign_in =
      ticket.sign_in_minutes > 0 && lifetime && *lifetime == issued >> kReleasedTicketBits &&
      has_tagged_address(context, ticket.user, *signer, minutes >> kReleasedTicketBits);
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
