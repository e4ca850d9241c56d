#include "slack/features/models/rows.h"

#include <algorithm>

#include "slack/runtime/feature/packed.h"

namespace slack::models {

bool ReplayState::back_filling() const {
  return std::ranges::any_of(builds, [](const auto& build) { return !build.second.complete; });
}

crdt::Bytes ReplayState::encode() const {
  crdt::ByteWriter out;
  out.length_prefixed(pack(*this));
  for (const auto& [name, build] : builds) out.length_prefixed(name).length_prefixed(pack(build));
  return out.take();
}

ReplayState ReplayState::decode(crdt::BytesView bytes) {
  crdt::ByteReader in(bytes);
  auto state = unpack<ReplayState>(in.length_prefixed());
  while (in.left() > 0 && !in.bad()) {
    const std::string name(in.length_prefixed());
    state.builds[name] = unpack<ModelBuild>(in.length_prefixed());
  }
  return state;
}

}  // namespace slack::models
