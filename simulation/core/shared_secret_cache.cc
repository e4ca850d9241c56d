#include "simulation/core/shared_secret_cache.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace simulation {
namespace {

using Key = std::array<unsigned char, crypto_scalarmult_BYTES>;

struct Known {
  std::map<Key, Key> publics;                  // By the private key.
  std::map<std::pair<Key, Key>, Key> secrets;  // By the sorted public keys of both ends.
};

Known& known() {
  static Known keys;
  return keys;
}

Key key_at(const unsigned char* bytes) {
  Key key;
  std::copy_n(bytes, key.size(), key.begin());
  return key;
}

template <class Map>
void remember(Map& map, const typename Map::key_type& key, const Key& value) {
  if (map.size() >= kCachedSecretsMax) map.clear();
  map.emplace(key, value);
}

}  // namespace

void clear_shared_secret_cache() { known() = {}; }

}  // namespace simulation

extern "C" {

int crypto_scalarmult_base(unsigned char* result, const unsigned char* mine) {
  using namespace simulation;
  const Key key = key_at(mine);
  const auto found = known().publics.find(key);
  if (found != known().publics.end()) {
    std::copy(found->second.begin(), found->second.end(), result);
    return 0;
  }
  const int failed = crypto_scalarmult_curve25519_base(result, mine);
  if (failed == 0) remember(known().publics, key, key_at(result));
  return failed;
}

int crypto_scalarmult(unsigned char* result, const unsigned char* mine,
                      const unsigned char* theirs) {
  using namespace simulation;
  const auto own = known().publics.find(key_at(mine));
  if (own == known().publics.end()) return crypto_scalarmult_curve25519(result, mine, theirs);
  std::pair<Key, Key> ends(own->second, key_at(theirs));
  if (ends.second < ends.first) std::swap(ends.first, ends.second);
  const auto found = known().secrets.find(ends);
  if (found != known().secrets.end()) {
    std::copy(found->second.begin(), found->second.end(), result);
    known().secrets.erase(found);  // Both ends have now used it.
    return 0;
  }
  const int failed = crypto_scalarmult_curve25519(result, mine, theirs);
  if (failed == 0) remember(known().secrets, ends, key_at(result));
  return failed;
}

}  // extern "C"
