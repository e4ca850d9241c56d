// Decisions that have crossed, and what has come of them. See slack/runtime/feature/decisions.h.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "slack/features/paging/send/notices.h"
#include "slack/runtime/feature/decisions.h"

namespace slack::paging {

struct Crossing {
  Decisions decisions;
  std::function<std::string(const Addressee&)> outcome;  // Sentences in markup.
  std::string console_path;
  std::set<std::string> concerned{};  // They are told, as the authors are.
};

}  // namespace slack::paging
