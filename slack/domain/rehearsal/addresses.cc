#include "slack/domain/rehearsal/addresses.h"

#include <cstdint>

#include "crdt/base/hash64.h"
#include "slack/base/text/sha256.h"

namespace slack::rehearsal {

std::string invented_address(const oncall::Provider& provider, const std::string& person,
                             std::size_t index) {
  constexpr std::uint64_t kTwelveDigits = 100'000'000'000;
  constexpr std::size_t kKeyChars = 32;  // Of PagerDuty's routing keys.
  const std::string seed = crdt::concat(person, "-", provider.name, "-", std::to_string(index));
  const std::string digits = std::to_string(kTwelveDigits + crdt::hash64(seed) % kTwelveDigits);
  const std::string key = sha256_hex(seed).substr(0, kKeyChars);
  if (provider.name == "sms" || provider.name == "voice") return "+999" + digits;  // No country.
  if (provider.name == "telegram") return digits;
  return provider.name == oncall::kEmail ? key + "@phones.test" : key;
}

}  // namespace slack::rehearsal
