#include "slack/models/rows.h"

#include <algorithm>

#include "slack/feature/packed.h"

namespace slack::models {

bool ReplayState::back_filling() const {
  return std::ranges::any_of(builds, [](const auto& build) { return !build.second.complete; });
}

crdt::Bytes ReplayState::encode() const {
  crdt::ByteWriter out;
  out.short_run(pack(*this));
  for (const auto& [name, build] : builds) out.short_run(name).short_run(pack(build));
  return out.take();
}

ReplayState ReplayState::decode(crdt::BytesView bytes) {
  crdt::ByteReader in(bytes);
  auto state = unpack<ReplayState>(in.short_run());
  while (in.left() > 0 && !in.bad()) {
    const std::string name(in.short_run());
    state.builds[name] = unpack<ModelBuild>(in.short_run());
  }
  return state;
}

}  // namespace slack::models
