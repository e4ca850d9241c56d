#include "node/core/effects.h"

#include <iterator>
#include <utility>

namespace node {
namespace {

template <class T>
void move_append(std::vector<T>& to, std::vector<T>& from) {
  if (to.empty()) {
    to.swap(from);
    return;
  }
  to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
  from.clear();
}

}  // namespace

void Effects::append(Effects&& other) {
  move_append(replies, other.replies);
  move_append(parts, other.parts);
  move_append(sends, other.sends);
  move_append(closes, other.closes);
  move_append(dials, other.dials);
  move_append(calls, other.calls);
  move_append(pictures, other.pictures);
  move_append(posts, other.posts);
  move_append(samples, other.samples);
  move_append(notices, other.notices);
  if (other.granted) granted = std::move(other.granted);
  new_epoch = new_epoch || other.new_epoch;
  wake_at = other.wake_at;
}

}  // namespace node
