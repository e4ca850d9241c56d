// The alerts as the API lists them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "simulation/long_run/site/peer.h"

namespace simulation::long_run {

// A text is empty where the API has null.
struct ListedAlert {
  std::string id;
  std::string title;
  std::string attention;
  std::string by;  // An id.
  std::optional<Time> until;
  std::string incident;
  bool is_urgent = false;
  std::string reason;            // Of its silence, like `by` and `until`.
  bool is_about_muster = false;  // Its title can name a problem all the same.

  [[nodiscard]] bool is_about(const std::string& subject) const { return title.contains(subject); }
  [[nodiscard]] bool is_unanswered() const {
    return attention == "escalating" || attention == "unattended";
  }
};

[[nodiscard]] std::vector<ListedAlert> list_alerts(Peer& peer, const std::string& state = "firing");

// Of several, returns the one with which Muster is busiest. Returns nullptr if there is none.
[[nodiscard]] const ListedAlert* find_alert(const std::vector<ListedAlert>& alerts,
                                            const std::string& subject);

}  // namespace simulation::long_run
