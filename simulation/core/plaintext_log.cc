#include "simulation/core/plaintext_log.h"

#include <sodium.h>

#include <utility>

#include "crdt/base/check.h"

namespace simulation {
namespace {

constexpr std::size_t kCipherTagBytes = crypto_aead_chacha20poly1305_ietf_ABYTES;

PlaintextLog*& active_plaintext_log() {
  static PlaintextLog* log = nullptr;
  return log;
}

}  // namespace

PlaintextLog::PlaintextLog() { CHECK(std::exchange(active_plaintext_log(), this) == nullptr); }
PlaintextLog::~PlaintextLog() { active_plaintext_log() = nullptr; }

void PlaintextLog::add(crdt::BytesView ciphertext, crdt::BytesView plaintext) {
  plaintexts_.emplace(ciphertext.substr(plaintext.size()), plaintext);
}

std::optional<crdt::Bytes> PlaintextLog::take(crdt::BytesView ciphertext) {
  if (ciphertext.size() < kCipherTagBytes) return std::nullopt;
  const auto found = plaintexts_.find(ciphertext.substr(ciphertext.size() - kCipherTagBytes));
  if (found == plaintexts_.end()) return std::nullopt;
  return std::move(plaintexts_.extract(found).mapped());
}

}  // namespace simulation

// Only a handshake message has associated data.
extern "C" int crypto_aead_chacha20poly1305_ietf_encrypt(
    unsigned char* ciphertext, unsigned long long* ciphertext_size, const unsigned char* plaintext,
    unsigned long long size, const unsigned char* associated, unsigned long long associated_size,
    const unsigned char* secret_nonce, const unsigned char* nonce, const unsigned char* key) {
  using simulation::kCipherTagBytes;
  const int failed = crypto_aead_chacha20poly1305_ietf_encrypt_detached(
      ciphertext, ciphertext + size, nullptr, plaintext, size, associated, associated_size,
      secret_nonce, nonce, key);
  if (ciphertext_size != nullptr) *ciphertext_size = failed == 0 ? size + kCipherTagBytes : 0;
  simulation::PlaintextLog* log = simulation::active_plaintext_log();
  if (failed == 0 && log != nullptr && associated_size == 0) {
    log->add({reinterpret_cast<const char*>(ciphertext), size + kCipherTagBytes},
             {reinterpret_cast<const char*>(plaintext), size});
  }
  return failed;
}
