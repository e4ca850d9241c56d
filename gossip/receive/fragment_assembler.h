// Reassembles fragments from their parts, using at most PeerLimits::kFragmentBytesMax per link.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "gossip/link/state_map.h"
#include "gossip/protocol/message.h"

namespace gossip {

class FragmentAssembler {
 public:
  struct Progress {
    bool accepted = false;                // False for an ignored part of an obsolete answer.
    std::optional<crdt::Bytes> complete;  // Set after the last part.
  };

  // `may_restart` allows the document to begin again, because it may have been requested both
  // before and after a scan restarted. An error is a protocol violation.
  [[nodiscard]] crdt::Result<Progress> add(LinkId link, const FragmentPart& part, bool may_restart);
  void forget(LinkId link) { states_.erase(link); }

 private:
  struct State {
    std::map<std::string, crdt::Bytes> documents;
    std::size_t bytes = 0;
  };

  PerLink<State> states_;
};

}  // namespace gossip
