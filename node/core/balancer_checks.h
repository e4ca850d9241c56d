// The readiness checks by which a load balancer ranks the peers. See docs/guides/operate.md.
#pragma once

#include <array>

namespace node {

// Best first. A peer that passes one also passes those after it.
inline constexpr std::array kBalancerChecks{"/readyz?for=preferred", "/readyz?for=paging",
                                            "/readyz"};

}  // namespace node
