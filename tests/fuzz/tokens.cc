// Join tokens, roster entries and rotations of keys. Accepted input must survive a round trip.
#include <sodium.h>

#include "crdt/base/hash64.h"
#include "gossip/roster/rotation.h"
#include "gossip/roster/secret_share.h"
#include "gossip/roster/token.h"
#include "tests/support/fuzz_target.h"

namespace {

using crdt::Bytes;
using crdt::BytesView;

// Returns a token's text with this body and a valid checksum, so that the body gets parsed.
std::string text_around(BytesView body) {
  const Bytes whole = Bytes(body) + crdt::big_endian(crdt::hash64(body));
  constexpr int kVariant = sodium_base64_VARIANT_URLSAFE_NO_PADDING;
  std::string text(sodium_base64_encoded_len(whole.size(), kVariant), '\0');
  sodium_bin2base64(text.data(), text.size(), reinterpret_cast<const unsigned char*>(whole.data()),
                    whole.size(), kVariant);
  text.pop_back();
  return "muster-join-1." + text;
}

void read_token(std::string_view text) {
  const auto token = gossip::token_from_text(text);
  if (!token) return;
  const auto again = gossip::token_from_text(gossip::exposed_text(*token));
  CHECK(again && *again == *token);
}

void read_rotated_secret(BytesView bytes) {
  if (const auto secret = gossip::decode_rotated_secret(bytes))
    CHECK(gossip::decode_rotated_secret(encode(*secret)) == secret);
  if (const auto share = gossip::share_from_value(bytes)) CHECK(gossip::is_share(*share));
}

}  // namespace

FUZZ_TARGET(tokens) {
  read_rotated_secret(bytes);
  switch (fuzz::take_byte(bytes) % 5) {
    case 0:
      return read_token(bytes);
    case 1:
      return read_token(text_around(bytes));
    case 2:
      if (const auto member = gossip::decode_member(bytes)) {
        CHECK(gossip::encode(*member) == bytes);
      }
      return;
    case 3:
      if (const auto permit = gossip::decode_permit(bytes)) {
        CHECK(gossip::encode(*permit) == bytes);
      }
      return;
    default: {
      const BytesView key = fuzz::take_piece(bytes);
      const crdt::Record record{Bytes(key), Bytes(bytes)};
      const auto entry = gossip::read_entry("test", record);
      if (entry) CHECK(gossip::to_record("test", *entry) == record);
      const auto rebuilt = gossip::rotation_or_entry(bytes);
      if (!rebuilt) return;
      const auto rotation = gossip::read_rotation("test", *rebuilt);
      if (rotation) CHECK(gossip::to_record("test", *rotation) == *rebuilt);
    }
  }
}
