// The size limit for the body of one HTTP request.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "node/core/display_text.h"

namespace node {

struct BodyLimit {
  std::size_t bytes_max = 0;
  std::string_view scope = "for this route";  // A static string that ends the refusal.

  // The message of a 413 response.
  [[nodiscard]] std::string refusal() const {
    return "the request body exceeds the limit of " + std::to_string(bytes_max) + " bytes (" +
           size_text(bytes_max) + ") " + std::string(scope);
  }
};

}  // namespace node
