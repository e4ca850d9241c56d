// Makes CHECK throw, for a caller that can discard everything that the failed code has touched.
#pragma once

namespace crdt {

// While an enabled one is this thread's newest, a failed CHECK throws std::logic_error.
class ThrowingChecks {
 public:
  explicit ThrowingChecks(bool is_enabled);
  ~ThrowingChecks();
  ThrowingChecks(const ThrowingChecks&) = delete;
  ThrowingChecks& operator=(const ThrowingChecks&) = delete;

 private:
  bool was_enabled_;
};

}  // namespace crdt
