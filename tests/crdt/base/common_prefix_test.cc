#include "crdt/base/common_prefix.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>

namespace {

RC_GTEST_PROP(CommonPrefix, EndsAtTheFirstByteThatDiffers,
              (const std::string& common, const std::string& a, const std::string& b)) {
  const std::string left = common + a;
  const std::string right = common + b;
  const std::size_t shared = crdt::common_prefix_size(left, right);
  RC_ASSERT(shared >= common.size());
  RC_ASSERT(left.substr(0, shared) == right.substr(0, shared));
  RC_ASSERT(shared == left.size() || shared == right.size() || left[shared] != right[shared]);
}

}  // namespace
