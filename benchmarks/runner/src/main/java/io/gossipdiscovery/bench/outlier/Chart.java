package io.gossipdiscovery.bench.outlier;

import io.gossipdiscovery.bench.outlier.Trial.Result;

import org.apache.batik.svggen.SVGGraphics2D;
import org.jfree.chart.ChartFactory;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.CategoryAxis;
import org.jfree.chart.labels.ItemLabelAnchor;
import org.jfree.chart.labels.ItemLabelPosition;
import org.jfree.chart.labels.StandardCategoryItemLabelGenerator;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.chart.plot.PlotOrientation;
import org.jfree.chart.renderer.category.BarRenderer;
import org.jfree.chart.renderer.category.StandardBarPainter;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.ui.HorizontalAlignment;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.category.CategoryDataset;
import org.jfree.data.category.DefaultCategoryDataset;

import java.awt.Color;
import java.awt.Dimension;
import java.awt.Font;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

/** Draws the failed calls as SVG, once for light pages and once for dark ones. */
final class Chart {
    private static final int WIDTH = 440;
    private static final int TITLE_AND_LEGEND_HEIGHT = 80;
    private static final int FAULT_HEIGHT = 56;
    private static final Font FONT = new Font(Font.SANS_SERIF, Font.PLAIN, 13);

    /** Leaves space for the number beside the longest bar. */
    private static final double MARGIN = 1.25;

    private static final Color NOTHING = new Color(0, 0, 0, 0);

    private final List<Result> results;

    /** Shows the faults that have a goal for the failed calls. */
    Chart(List<Result> all) {
        results =
                all.stream()
                        .filter(it -> !it.fault().goal.isP99())
                        .filter(it -> !Double.isNaN(it.fault().goal.limit(it.traffic())))
                        .toList();
    }

    /** Colours of GitHub's pages: the text, and the bars in the order of the contestants. */
    private enum Theme {
        LIGHT(0x1f2328, 0xafb8c1, 0x57606a, 0x0969da),
        DARK(0xf0f6fc, 0x656c76, 0xb7bdc8, 0x4493f8);

        private final Color text;
        private final List<Color> bars;

        Theme(int text, int... bars) {
            this.text = new Color(text);
            this.bars = Arrays.stream(bars).mapToObj(Color::new).toList();
        }
    }

    /** Writes {@code outlier-light.svg} and {@code outlier-dark.svg}. */
    void write(Path directory) throws IOException, ParserConfigurationException {
        if (results.isEmpty()) {
            return;
        }
        int columns = Traffic.values().length;
        int height = TITLE_AND_LEGEND_HEIGHT + FAULT_HEIGHT * results.size() / columns;
        for (Theme theme : Theme.values()) {
            SVGGraphics2D svg =
                    new SVGGraphics2D(
                            DocumentBuilderFactory.newInstance()
                                    .newDocumentBuilder()
                                    .getDOMImplementation()
                                    .createDocument(SVGGraphics2D.SVG_NAMESPACE_URI, "svg", null));
            int left = 0;
            for (Traffic traffic : Traffic.values()) {
                chart(traffic, theme).draw(svg, new Rectangle2D.Double(left, 0, WIDTH, height));
                left += WIDTH;
            }
            svg.setSVGCanvasSize(new Dimension(left, height));
            String file = "outlier-" + theme.name().toLowerCase(Locale.ROOT) + ".svg";
            svg.stream(directory.resolve(file).toString(), true);
        }
    }

    private JFreeChart chart(Traffic traffic, Theme theme) {
        DefaultCategoryDataset data = new DefaultCategoryDataset();
        double longest = 1;
        for (Result result : results) {
            for (Contestant contestant : Contestant.values()) {
                double failed = result.duringFault(contestant).failedPercent();
                longest = Math.max(longest, failed);
                if (result.traffic() == traffic) {
                    data.addValue(failed, contestant.title, result.fault().title);
                }
            }
        }
        JFreeChart chart =
                ChartFactory.createBarChart(
                        null, null, null, data, PlotOrientation.HORIZONTAL, true, false, false);
        chart.setTitle(title("Three instances: failed calls", Font.BOLD, theme));
        chart.addSubtitle(title(traffic.title(), Font.PLAIN, theme));
        chart.setBackgroundPaint(NOTHING);
        chart.getLegend().setBackgroundPaint(NOTHING);
        chart.getLegend().setItemFont(FONT);
        chart.getLegend().setItemPaint(theme.text);

        CategoryPlot plot = chart.getCategoryPlot();
        plot.setBackgroundPaint(NOTHING);
        plot.setOutlineVisible(false);
        plot.setRangeGridlinesVisible(false);
        plot.getRangeAxis().setVisible(false);
        plot.getRangeAxis().setRange(0, MARGIN * longest);
        CategoryAxis names = plot.getDomainAxis();
        names.setAxisLineVisible(false);
        names.setTickMarksVisible(false);
        names.setTickLabelFont(FONT);
        names.setTickLabelPaint(theme.text);
        names.setMaximumCategoryLabelWidthRatio(0.6f);
        names.setLowerMargin(0.01);
        names.setUpperMargin(0.01);
        plot.setRenderer(bars(theme));
        return chart;
    }

    private static TextTitle title(String text, int style, Theme theme) {
        TextTitle title = new TextTitle(text, FONT.deriveFont(style));
        title.setPaint(theme.text);
        title.setHorizontalAlignment(HorizontalAlignment.LEFT);
        return title;
    }

    private static BarRenderer bars(Theme theme) {
        BarRenderer bars = new BarRenderer();
        for (int i = 0; i < theme.bars.size(); i++) {
            bars.setSeriesPaint(i, theme.bars.get(i));
        }
        bars.setBarPainter(new StandardBarPainter());
        bars.setShadowVisible(false);
        bars.setItemMargin(0.05);
        bars.setMinimumBarLength(1);
        bars.setDefaultItemLabelsVisible(true);
        bars.setDefaultPositiveItemLabelPosition(
                new ItemLabelPosition(ItemLabelAnchor.OUTSIDE3, TextAnchor.CENTER_LEFT));
        bars.setDefaultItemLabelFont(FONT.deriveFont(12f));
        bars.setDefaultItemLabelPaint(theme.text);
        bars.setDefaultItemLabelGenerator(
                new StandardCategoryItemLabelGenerator() {
                    @Override
                    public String generateLabel(CategoryDataset data, int series, int column) {
                        return Tables.round(data.getValue(series, column).doubleValue(), 2) + " %";
                    }
                });
        return bars;
    }
}
