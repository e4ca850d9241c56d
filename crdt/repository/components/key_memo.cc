#include "crdt/repository/components/key_memo.h"

namespace crdt {

void KeyMemo::insert(std::string_view key) {
  if (key.empty()) return;
  if (keys_.size() == kKeysMax) keys_.clear();
  keys_.insert(std::string(key), {});
}

void KeyMemo::erase_prefixes_of(std::string_view key) {
  for (; !key.empty(); key.remove_suffix(1)) erase(key);
}

}  // namespace crdt
