// The effects that a Peer collects during a batch. The caller performs them after the commit.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "gossip/protocol/link_id.h"
#include "gossip/protocol/notice_code.h"

namespace gossip {

struct Send {
  LinkId link;
  crdt::Bytes bytes;
};

enum class Severity { kInfo, kWarning };

struct LogLine {
  Severity severity = Severity::kInfo;
  std::string text;
  NoticeCode code = NoticeCode::kNone;
  std::string document{};  // The key of the document, with NoticeCode::kDiverged.
};

struct Output {
  void info(std::string text, NoticeCode code = NoticeCode::kNone) {
    notices.push_back({Severity::kInfo, std::move(text), code});
  }
  void warn(std::string text, NoticeCode code = NoticeCode::kNone, std::string document = {}) {
    notices.push_back({Severity::kWarning, std::move(text), code, std::move(document)});
  }

  std::vector<Send> sends;
  std::vector<LinkId> closes;
  std::vector<std::string> dials;  // Addresses; see also gossip/protocol/seed_dial.h.
  std::vector<LogLine> notices;
};

}  // namespace gossip
