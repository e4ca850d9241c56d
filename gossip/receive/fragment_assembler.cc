#include "gossip/receive/fragment_assembler.h"

#include <utility>

#include "gossip/protocol/peer_limits.h"
#include "gossip/protocol/wire.h"

namespace gossip {

crdt::Result<FragmentAssembler::Progress> FragmentAssembler::add(LinkId link,
                                                                 const FragmentPart& part,
                                                                 bool may_restart) {
  State& state = states_[link];
  crdt::Bytes& received = state.documents[part.key];
  if (part.index != received.size() / kFragmentPartMax) {
    if (!may_restart) return crdt::Error("it sent parts of a fragment out of order");
    if (part.index != 0) return Progress{};
    state.bytes -= received.size();
    received.clear();
  }
  // Each part extends the progress deadline, so tiny parts could keep the link busy forever.
  if (!part.last && part.bytes.size() != kFragmentPartMax) {
    return crdt::Error("it sent a fragment in parts that are too small");
  }
  received += part.bytes;
  state.bytes += part.bytes.size();
  if (state.bytes > PeerLimits::kFragmentBytesMax) {
    return crdt::Error("it sent fragments over the size limit");
  }
  if (!part.last) return Progress{true, std::nullopt};
  state.bytes -= received.size();
  Progress progress{true, std::move(received)};
  state.documents.erase(part.key);
  return progress;
}

}  // namespace gossip
