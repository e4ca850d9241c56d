#include "gossip/crypto/sealed_box.h"

#include <sodium.h>

namespace gossip {

std::optional<crdt::Bytes> seal_box(const PublicKey& recipient, crdt::BytesView plain) {
  PrivateKey ephemeral;
  crypto_generichash(ephemeral.bytes.data(), kKeyBytes, crdt::unsigned_data(plain), plain.size(),
                     recipient.bytes.data(), kKeyBytes);
  crdt::Bytes box(view_of(public_key_of(ephemeral).bytes));
  const crdt::Bytes keys = crdt::Bytes(box).append(view_of(recipient.bytes));
  std::array<std::uint8_t, crypto_box_NONCEBYTES> nonce{};
  crypto_generichash(nonce.data(), nonce.size(), crdt::unsigned_data(keys), keys.size(), nullptr,
                     0);
  box.resize(crypto_box_SEALBYTES + plain.size());
  const int failed = crypto_box_easy(reinterpret_cast<unsigned char*>(box.data()) + kKeyBytes,
                                     crdt::unsigned_data(plain), plain.size(), nonce.data(),
                                     recipient.bytes.data(), ephemeral.bytes.data());
  if (failed != 0) return std::nullopt;
  return box;
}

std::optional<crdt::Bytes> open_box(const PrivateKey& recipient, crdt::BytesView box) {
  if (box.size() < crypto_box_SEALBYTES) return std::nullopt;
  crdt::Bytes plain(box.size() - crypto_box_SEALBYTES, '\0');
  const int failed = crypto_box_seal_open(
      reinterpret_cast<unsigned char*>(plain.data()), crdt::unsigned_data(box), box.size(),
      public_key_of(recipient).bytes.data(), recipient.bytes.data());
  if (failed != 0) return std::nullopt;
  return plain;
}

}  // namespace gossip
