#include "gossip/send/push_sender.h"

#include <algorithm>
#include <optional>

#include "gossip/protocol/change_wire.h"
#include "gossip/protocol/wire.h"

namespace gossip {

void PushSender::push(std::uint64_t seq, const crdt::Change& change) {
  local_write_ = true;
  if (!peers_.all().empty()) unacknowledged_.record_write(seq, change, self_.epoch);
  broadcast(seq, /*firsthand=*/true, change, nullptr);
}

void PushSender::relay(std::uint64_t seq, const crdt::Change& change) {
  broadcast(seq, /*firsthand=*/false, change, nullptr);
}

void PushSender::forward(Link& source, std::uint64_t seq, const crdt::Change& change) {
  tree_.on_new_change(source);
  if (topology_.sparse()) source.sender.received_from_peer(seq);
  broadcast(seq, /*firsthand=*/false, change, &source);
}

bool PushSender::forwards_from(const Link& source) const {
  return std::ranges::any_of(
      links_, [&](const auto& entry) { return is_recipient(entry.second, &source); });
}

void PushSender::on_acknowledged(Link& link, const Pushed& pushed) {
  for (const std::uint64_t seq : pushed.seqs) {
    if (link.sender.awaits(seq)) unacknowledged_.acknowledge(seq);
  }
  link.sender.acknowledged(pushed);
}

bool PushSender::is_recipient(const Link& link, const Link* source) const {
  if (!link.hello || !tree_.eager(link)) return false;
  return source == nullptr ||
         (link.id != source->id && !source->their_links.contains(link.hello->epoch));
}

void PushSender::broadcast(std::uint64_t seq, bool firsthand, const crdt::Change& change,
                           const Link* source) {
  const bool fits = fits_push(change);
  std::optional<crdt::Bytes> encoded;  // One encoding serves every link.
  for (auto& [id, link] : links_) {
    if (!is_recipient(link, source)) continue;
    const bool may_push = fits && link.sender.may_push();
    if (may_push && !encoded) encoded = encode_push(seq, firsthand, change, names_);
    if (!may_push || encoded->size() > kFrameBytesMax) {
      offers_.expedite(link);
      continue;
    }
    link.sender.pushed(seq);
    const crdt::Bytes definitions = sent_names_[id].take_definitions(names_);
    if (!definitions.empty()) link.outbox.add_push(encode_names(definitions));
    link.outbox.add_push(*encoded);
  }
}

}  // namespace gossip
