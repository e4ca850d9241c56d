// Fills in a template of lines. Templates are part of the program, so a mistake in one is a bug.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

namespace node::cli {

// ${NAME} stands for a string in `values`. The lines up to the matching line %end are kept
//
//   %if NAME      if the value is true, or a string that is not empty
//   %unless NAME  otherwise
//   %for NAME     once for each object of an array, whose members are then values too
[[nodiscard]] std::string fill_template(std::string_view text, const nlohmann::json& values);

}  // namespace node::cli
