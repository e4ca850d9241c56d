// Finds the commands that people gave about one thing without knowing of each other.
//
// A document keeps its latest decisions, and each lists those that its peer had. Two decisions
// *cross* if they concern the same thing and neither lists the other. That needs no failure
// detector, so it also holds before a partition is noticed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/base/instant.h"
#include "crdt/document/edit.h"

namespace slack {

inline constexpr std::string_view kDecisionsPath = "decided";
inline constexpr std::size_t kDecisionsKept = 32;
inline constexpr std::size_t kDecisionNamesMax = 100;  // Of its subjects, and of its parts.
inline constexpr std::string_view kCrossedHeading =
    "These crossed while Muster's peers were out of touch:";

struct Decision {
  crdt::WallTime at{};
  std::string by{};
  std::string text{};  // Follows the author's name: "snoozed it".
  // What it concerns, such as pages, and which parts of those. An empty list stands for all.
  std::vector<std::string> subjects{};
  std::vector<std::string> parts{};
  crdt::Bytes detail{};  // Its meaning depends on the kind of document.
  bool is_idle = false;  // It changed nothing on its peer.
  bool adds_up = false;  // Repeating it would have a further effect.

  std::uint32_t id = 0;  // By default it is derived from the request, so that a retry has the same.
  std::vector<std::uint32_t> seen{};  // Set by write_decision().
  // Tells commands with the same detail apart. Its meaning depends on the kind of document.
  std::uint32_t kind = 0;

  static auto fields(auto& self) {
    return std::tie(self.at, self.by, self.text, self.subjects, self.parts, self.detail,
                    self.is_idle, self.adds_up, self.id, self.seen, self.kind);
  }
};

using Decisions = std::vector<Decision>;  // The earliest first.
using AreRelated = std::function<bool(const Decision&, const Decision&)>;

// A document's decisions are in folders named kDecisionsPath, at or below `root`. This stores one
// in `folder`, and removes the oldest beyond kDecisionsKept.
void write_decision(crdt::Edit& edit, Decision decision, std::string_view root = kDecisionsPath,
                    std::string_view folder = kDecisionsPath);
[[nodiscard]] Decisions read_decisions(const crdt::Document& document,
                                       std::string_view root = kDecisionsPath);

// Whether they have a subject and a part in common.
[[nodiscard]] bool share_subject(const Decision& one, const Decision& other);
// Whether the peer of `later` lacked `earlier`, and that could have made a difference.
[[nodiscard]] bool has_missed(const Decision& later, const Decision& earlier);
// Groups the decisions that cross, directly or through others.
[[nodiscard]] std::vector<Decisions> find_crossings(const Decisions& all,
                                                    const AreRelated& are_related = share_subject);

}  // namespace slack
