// The effects that a Peer collects during a batch. The caller performs them after the commit.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "gossip/protocol/link_id.h"

namespace gossip {

struct Send {
  LinkId link;
  crdt::Bytes bytes;
};

enum class Severity { kInfo, kWarning };

struct Notice {
  Severity severity = Severity::kInfo;
  std::string text;
};

struct Output {
  void info(std::string text) { notices.push_back({Severity::kInfo, std::move(text)}); }
  void warn(std::string text) { notices.push_back({Severity::kWarning, std::move(text)}); }

  std::vector<Send> sends;
  std::vector<LinkId> closes;
  std::vector<std::string> dials;  // Addresses; see also gossip/protocol/seed_dial.h.
  std::vector<Notice> notices;
};

}  // namespace gossip
