#include "node/backup/export_checksum.h"

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"

namespace node {
namespace {

constexpr std::size_t kSumBytes = 8;  // One altered file in 2^64 goes unnoticed.
constexpr std::string_view kBeforeSum = ",\"sum\":\"";
constexpr std::string_view kAfterSum = "\"}";
constexpr std::size_t kTailBytes = kBeforeSum.size() + 2 * kSumBytes + kAfterSum.size();

}  // namespace

ExportChecksum::ExportChecksum() {
  crypto_generichash_init(&state_, nullptr, 0, crypto_generichash_BYTES);
}

std::string ExportChecksum::update(std::string_view front) {
  for (const std::string_view part : {front, std::string_view("\n")}) {
    crypto_generichash_update(&state_, crdt::unsigned_data(part), part.size());
  }
  crypto_generichash_state ended = state_;
  std::string digest(crypto_generichash_BYTES, '\0');
  crypto_generichash_final(&ended, reinterpret_cast<unsigned char*>(digest.data()), digest.size());
  return crdt::to_hex(std::string_view(digest).substr(0, kSumBytes));
}

std::string ExportChecksum::append_to(std::string line) {
  CHECK(line.size() > 2 && line.ends_with('}'));
  line.pop_back();
  const std::string sum = update(line);
  return line.append(kBeforeSum).append(sum).append(kAfterSum);
}

bool ExportChecksum::verify(std::string_view line) {
  if (!valid_ || line.size() <= kTailBytes) return valid_ = false;
  const std::string_view front = line.substr(0, line.size() - kTailBytes);
  std::string tail(kBeforeSum);
  tail.append(update(front)).append(kAfterSum);
  return valid_ = line.substr(front.size()) == tail;
}

}  // namespace node
