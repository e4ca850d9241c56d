// The ten rules of docs/reference/alert-life.md as a program. It includes nothing of the product's
// paging, and says what must be observed after each event.
//
// This class passes time, and finds the pages that a command means (rules 8 and 9). The other rules
// are in the files beside it.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/node/sequences/rules/alert_life.h"
#include "tests/node/sequences/rules/persons_page.h"

namespace tests::sequences {

class Model {
 public:
  explicit Model(const Setup& setup);

  // Applies the event, and lets time pass until the next one may happen. Returns false if the event
  // does not apply now, or the rules do not say what it does. The model is then unusable.
  [[nodiscard]] bool apply(const Event& event);

  [[nodiscard]] const World& world() const { return world_; }
  [[nodiscard]] bool is_cut() const { return !at_cut_.empty(); }
  // What the reply to the latest command must name.
  [[nodiscard]] const std::vector<std::string>& still_ringing() const { return still_ringing_; }
  // Any of the results is right. There are several if the alert has several policies.
  [[nodiscard]] std::vector<Status> statuses_of(const std::string& alert) const;
  // Equal for models that differ only in how far off their thresholds are, but not in their order.
  [[nodiscard]] std::string state() const;

 private:
  [[nodiscard]] bool act(const Event& event);
  [[nodiscard]] bool report(const Event& event);
  [[nodiscard]] bool answer_alert(const Event& event);
  [[nodiscard]] bool answer_own_pages(const Event& event);
  [[nodiscard]] bool answer_for_others(const Event& event);
  [[nodiscard]] bool work(const Event& event);
  [[nodiscard]] bool resolve(const Event& event);
  [[nodiscard]] bool wait(const Event& event);
  [[nodiscard]] std::vector<AlertLife*> ringing_in_incident();
  void list_what_rings(const Person& person, bool only_in_incident);
  void run();
  void pass_until(Time time);
  // Those that are still to come.
  [[nodiscard]] Thresholds thresholds() const;

  World world_;
  std::vector<AlertLife> lives_;   // The first is that of Disk for `shop`.
  std::vector<AlertLife> at_cut_;  // What each peer knew when they were cut apart.
  Verb crossed_ = Verb::kCut;      // The latest answer since then.
  std::optional<PersonsPage> page_;
  bool has_incident_ = false;  // Disk is in an open one.
  std::set<Person> workers_;   // Those who have worked in it.
  std::set<Person> escalators_;
  std::vector<std::string> still_ringing_;
};

}  // namespace tests::sequences
