// One peer's copy of a persona document. A peer with a higher id has a later clock.
#pragma once

#include <gtest/gtest.h>

#include "slack/workspace/persona/model/user.h"

namespace slack::persona {

struct DocumentCopy {
  crdt::ReplicaId id;
  crdt::Document document{};

  void edit(const auto& write) {
    crdt::Edit started(document, id, {}, {static_cast<std::int64_t>(id.value)});
    write(started);
    document.apply(started.finish());
  }

  void change(const auto& modify) {
    User user = read_user(document);
    modify(user);
    edit([&](crdt::Edit& started) { write_changes(read_user(document), user, started); });
  }

  void sync(DocumentCopy& other) {
    document.merge(other.document.fragment(document.version()));
    other.document.merge(document.fragment(other.document.version()));
    EXPECT_EQ(document, other.document);
  }
};

}  // namespace slack::persona
