// A computation as a list of short steps, which can run at once or a few at a time.
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <memory>
#include <utility>
#include <vector>

namespace slack::work {

class Steps {
 public:
  // `weight` is the number of usual steps that it is as long as.
  void then(std::function<void()> step, std::size_t weight = 1) {
    nest([step = std::move(step)](Steps&) { step(); }, weight);
  }

  // A step that adds further ones, which run directly after it.
  void nest(std::function<void(Steps& inner)> step, std::size_t weight = 1) {
    const auto run = [step = std::move(step)](Steps& inner) {
      step(inner);
      return true;
    };
    stages_.push_back({run, weight});
  }

  // Repeats the step until it returns true.
  void repeat(std::function<bool()> step) {
    stages_.push_back({[step = std::move(step)](Steps&) { return step(); }});
  }

  // One step calls `list`, and one more for each of its items calls `visit`.
  template <class List, class Visit>
  void for_each(List list, Visit visit) {
    const auto items = std::make_shared<std::vector<typename decltype(list())::value_type>>();
    then([items, list] {
      for (auto& item : list()) items->push_back(std::move(item));
    });
    repeat([items, visit, next = std::size_t{0}]() mutable {
      if (next < items->size()) visit((*items)[next++]);
      return next == items->size();
    });
  }

  // Returns the weight of the step that has run, or zero if none was left.
  std::size_t run_next() {
    if (stages_.empty()) return 0;
    const std::size_t weight = stages_.front().weight;
    Steps inner;
    if (stages_.front().run(inner)) stages_.pop_front();
    stages_.splice(stages_.begin(), inner.stages_);
    return weight;
  }

  void run_all() {
    while (run_next() != 0) continue;
  }

 private:
  struct Stage {
    std::function<bool(Steps&)> run;  // Returns whether that was its last step.
    std::size_t weight = 1;
  };

  std::list<Stage> stages_;
};

}  // namespace slack::work
