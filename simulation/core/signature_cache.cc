#include "simulation/core/signature_cache.h"

#include <dlfcn.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>

#include "crdt/base/check.h"

namespace simulation {
namespace {

// The results, by the concatenation of signature, key and text.
std::map<std::string, int>& checked() {
  static std::map<std::string, int> answers;
  return answers;
}

using Key = std::array<unsigned char, crypto_sign_PUBLICKEYBYTES>;

// The converted keys, by signing key. A key that is not on the curve maps to nothing.
std::map<Key, std::optional<Key>>& converted() {
  static std::map<Key, std::optional<Key>> keys;
  return keys;
}

using Convert = int (*)(unsigned char*, const unsigned char*);

// Returns libsodium's implementation, which has no second name to call it by.
Convert convert() {
  static const auto kNext =
      reinterpret_cast<Convert>(::dlsym(RTLD_NEXT, "crypto_sign_ed25519_pk_to_curve25519"));
  CHECK(kNext != nullptr);
  return kNext;
}

}  // namespace

void clear_signature_cache() {
  checked().clear();
  converted().clear();
}

}  // namespace simulation

extern "C" {

int crypto_sign_verify_detached(const unsigned char* signature, const unsigned char* text,
                                unsigned long long text_size, const unsigned char* key) {
  std::string all(reinterpret_cast<const char*>(signature), crypto_sign_BYTES);
  all.append(reinterpret_cast<const char*>(key), crypto_sign_PUBLICKEYBYTES);
  all.append(reinterpret_cast<const char*>(text), text_size);
  auto& answers = simulation::checked();
  const auto found = answers.find(all);
  if (found != answers.end()) return found->second;
  if (answers.size() >= simulation::kCachedSignaturesMax) answers.clear();
  const int answer = crypto_sign_ed25519_verify_detached(signature, text, text_size, key);
  answers.emplace(std::move(all), answer);
  return answer;
}

int crypto_sign_ed25519_pk_to_curve25519(unsigned char* result, const unsigned char* key) {
  using namespace simulation;
  Key from;
  std::copy_n(key, from.size(), from.begin());
  auto found = converted().find(from);
  if (found == converted().end()) {
    if (converted().size() >= kCachedSignaturesMax) converted().clear();
    Key to;
    const bool valid = convert()(to.data(), key) == 0;
    found = converted().emplace(from, valid ? std::optional(to) : std::nullopt).first;
  }
  if (!found->second) return -1;
  std::copy(found->second->begin(), found->second->end(), result);
  return 0;
}

}  // extern "C"
