// A computation as a list of short steps, which can run at once or a few at a time.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace slack::work {

class Steps {
 public:
  void then(std::function<void()> step) {
    stages_.emplace_back([step = std::move(step)] {
      step();
      return true;
    });
  }

  // One step calls `list`, and one more for each of its items calls `visit`.
  template <class List, class Visit>
  void for_each(List list, Visit visit) {
    const auto items = std::make_shared<std::vector<typename decltype(list())::value_type>>();
    then([items, list] {
      for (auto& item : list()) items->push_back(std::move(item));
    });
    stages_.emplace_back([items, visit, next = std::size_t{0}]() mutable {
      if (next < items->size()) visit((*items)[next++]);
      return next == items->size();
    });
  }

  // Returns false if no step was left.
  bool run_next() {
    if (stages_.empty()) return false;
    if (stages_.front()()) stages_.pop_front();
    return true;
  }

  void run_all() {
    while (run_next()) continue;
  }

 private:
  std::deque<std::function<bool()>> stages_;  // Each returns whether that was its last step.
};

}  // namespace slack::work
